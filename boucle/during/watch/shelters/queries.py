"""Reads of shelters and of their registers."""

from dataclasses import dataclass

from django.db.models import Q, QuerySet
from django.urls import reverse

from boucle.during.watch.models import Shelter
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_containing, match_within


@dataclass(frozen=True)
class PublicShelter:
    name: str
    address: str
    point: tuple[float, float] | None  # latitude, longitude
    phone: str
    occupancy: int
    free_places: int | None  # None: unknown
    is_full: bool
    url: str  # of its fiche


def select_real_shelters(territory: Territory) -> QuerySet[Shelter]:
    """Select the shelters, open or closed, of the real situations that overlap the territory."""
    path = "room__situation__territory"
    overlaps = match_containing(territory.pk, path) | match_within([territory.pk], path)
    return Shelter.objects.filter(Q(room__situation__nature__in=PUBLIC_NATURES), overlaps)


def list_public_shelters(territory: Territory) -> list[PublicShelter]:
    """Return the open shelters, even of a closed crisis: those with room first, then the territory's own."""
    shelters = select_real_shelters(territory).filter(closed_at=None).select_related("fiche")
    return [
        PublicShelter(
            name=each.name,
            address=each.address,
            point=(each.lat, each.lon) if each.lat is not None and each.lon is not None else None,
            phone=each.phone,
            occupancy=each.occupancy,
            free_places=each.free_places,
            is_full=each.is_full,
            url=reverse("initiatives:fiche", args=[each.fiche.reference]) if each.fiche else "",
        )
        for each in sorted(shelters, key=lambda each: (each.is_full, each.territory_id != territory.pk))
    ]
