"""Query shelters and their registers."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import (
    BooleanField,
    CharField,
    Exists,
    ExpressionWrapper,
    F,
    OuterRef,
    Q,
    QuerySet,
    Sum,
    Value,
)
from django.db.models.functions import Cast, Concat
from django.urls import reverse
from django.utils.translation import ngettext

from boucle.before.plans.entries import presets
from boucle.before.town.models import Refuge
from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.engine import matching
from boucle.during.cases.enums import CaseInstruction, CaseKind, CaseOrigin
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Room, Shelter, Stay, Zone
from boucle.during.crisis.neighbour_sites import offers
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters import use
from boucle.during.crisis.shelters.exposure import HazardAreas
from boucle.foundation.core import clock, text
from boucle.foundation.core.person_names import build_name_key
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_group, match_overlapping, match_within

# This includes households that have left, because they may still need help, for example to find a relative.
HAS_UNMET_NEEDS = Q(needs_met_at=None, is_superseded=False) & ~Q(needs="")
IS_IN_USE = Q(closed_at=None) | Q(occupancy__gt=0)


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
    location: Address
    is_exposed: bool  # see `HazardAreas`


def select_real_shelters(territory: Territory) -> QuerySet[Shelter]:
    """Select the shelters, open or closed, of the real situations that overlap the territory."""
    overlaps = match_overlapping(territory.pk, "room__situation__territory")
    return Shelter.objects.filter(Q(room__situation__nature__in=PUBLIC_NATURES), overlaps)


def list_public_shelters(territory: Territory) -> list[PublicShelter]:
    """Return the open shelters, even if their crisis is closed, except those under an order.

    Full shelters come last, after those in the hazard's zone. Otherwise, the territory's own come first.
    """
    shelters = [each for each in list_real_shelters(territory) if not (each.closed_at or each.is_under_order)]
    exposed = list_exposed_ids(territory) if len(shelters) > 1 else []
    return [
        PublicShelter(
            name=each.name,
            address=format_address(each, territory),
            point=(each.lat, each.lon) if each.lat is not None and each.lon is not None else None,
            location=each.location,
            is_exposed=each.pk in exposed,
            phone=each.phone,
            occupancy=each.occupancy,
            free_places=each.free_places,
            is_full=each.is_full,
            url=reverse("initiatives:fiche", args=[each.fiche.reference]) if each.fiche else "",
        )
        for each in sorted(
            shelters, key=lambda each: (each.is_full, each.pk in exposed, each.territory_id != territory.pk)
        )
    ]


def format_address(shelter: Shelter, reader: Territory) -> str:
    """Name the shelter's commune to those of another: every village has its place de la Mairie."""
    if shelter.territory_id == reader.pk or shelter.territory.level != Level.COMMUNE or _is_opened_away(shelter):
        return shelter.address
    return text.join_address(shelter.address, shelter.territory.name)


def _is_opened_away(shelter: Shelter) -> bool:
    """A group's building counts for the commune that opened it, which does not say where it is."""
    if shelter.refuge is None or shelter.refuge.town_id == shelter.territory_id:
        return False
    return not shelter.is_lent and shelter.territory_id == shelter.room.situation.territory_id


def format_place(shelter: Shelter, reader: Territory) -> str:
    return ", ".join(filter(None, [shelter.name, format_address(shelter, reader)]))


def _get_shelter_area(shelter: Shelter) -> list[int]:
    return [shelter.room.situation.territory_id]


@cache_by_group(_get_shelter_area)
def list_real_shelters(territory: Territory) -> QuerySet[Shelter]:
    shelters = with_orders(select_real_shelters(territory))
    return shelters.select_related("fiche", "refuge", "room__situation", "territory")


def list_exposed_ids(territory: Territory) -> list[int]:
    """Return the open shelters that lie in the zone of their crisis's hazard."""
    return [each.pk for each in _list_in_hazard_zones(territory)]


@cache_by_group(_get_shelter_area)
def _list_in_hazard_zones(territory: Territory) -> list[Shelter]:
    shelters = [each for each in list_real_shelters(territory) if not each.closed_at]
    areas = {each.room_id: HazardAreas(each.room) for each in shelters}
    return [each for each in shelters if areas[each.room_id].find(each)]


def select_shelters(room: Room) -> QuerySet[Shelter]:
    """Select the room's shelters. For a real crisis, add the open shelters of overlapping crises."""
    if is_exercise(room):
        return room.shelters.select_related("room__situation")
    nearby = select_real_shelters(room.situation.territory)
    return nearby.filter(Q(room=room) | Q(closed_at=None)).select_related("room__situation")


def select_hosted(territory: Territory) -> QuerySet[Shelter]:
    """Select a town's buildings that another's crisis uses: lent, or opened by the group that acts for it."""
    hosted = Shelter.objects.filter(Q(is_lent=True) | Q(territory=territory), refuge__town=territory)
    return hosted.exclude(room__situation__territory=territory).select_related("room__situation__territory")


def select_exposed(room: Room) -> QuerySet[Shelter]:
    """Select the open shelters that the room's orders may concern, with the places that its territory has lent."""
    is_exposed = Q(pk__in=select_shelters(room).values("pk"))
    if not is_exercise(room):
        is_here = Q(match_within([room.situation.territory_id]))
        is_exposed |= is_here & Q(is_lent=True, room__situation__nature__in=PUBLIC_NATURES)
    return Shelter.objects.filter(is_exposed, closed_at=None).select_related("room__situation")


def list_available(room: Room) -> list[Shelter]:
    """Return the shelters to which people may be sent."""
    opened = select_shelters(room).filter(~match_under_order(), closed_at=None)
    return HazardAreas(room).sort(each for each in opened if not each.is_full)


def is_lent_to_another(shelter: Shelter, territory: Territory) -> bool:
    """Whoever is checked in there joins the borrower's list, and takes one of its places."""
    return shelter.is_lent and shelter.room.situation.territory_id != territory.pk


def with_orders(shelters: QuerySet[Shelter]) -> QuerySet[Shelter]:
    annotations = {"is_evacuated": match_evacuated(), "is_confined": _match_confined()}
    return shelters.annotate(**annotations)


def load_orders(shelter: Shelter) -> Shelter:
    """Set on one shelter what `with_orders` does, and return it."""
    stored = Shelter.objects.filter(pk=shelter.pk).values_list(match_evacuated(), _match_confined())
    shelter.is_evacuated, shelter.is_confined = stored.get()
    return shelter


def select_occupants(shelters: QuerySet[Shelter]) -> QuerySet[Case]:
    """Select every row of those who are checked in at these shelters."""
    roots = cases_queries.select_roots(Case.objects.filter(stays__shelter__in=shelters, stays__left_at=None))
    return Case.objects.filter(Q(pk__in=roots) | Q(merged_into__in=roots))


def match_under_order() -> Q:
    return Q(match_evacuated()) | Q(_match_confined())


def _match_confined() -> Exists:
    return Exists(Zone.confined_shelters.through.objects.filter(shelter=OuterRef("pk")))


def match_evacuated() -> Exists:
    key = Concat(Value("shelter:"), Cast(OuterRef("pk"), CharField()))
    running = Situation.objects.filter(closed_at=None)
    return Exists(Case.objects.filter(situation__in=running, key=key, instruction=CaseInstruction.LEAVE))


def list_unopened_refuges(room: Room) -> list[Refuge]:
    """Return the town's shelters that have not been opened for this room. Each is annotated with `is_public`."""
    refuges = offers.select_openable_refuges(room.situation.territory, is_played=is_exercise(room))
    candidates = list(
        refuges.select_related("town").annotate(
            is_public=ExpressionWrapper(presets.match_public(Refuge), BooleanField())
        )
    )
    shelters = list(select_shelters(room).filter(is_lent=False).select_related("refuge")) if candidates else []
    # A place that was entered twice is offered once, until somebody merges its records.
    first = {_build_place_key(each): each for each in reversed(candidates)}
    unique = [each for each in candidates if first[_build_place_key(each)] == each]
    return [refuge for refuge in unique if not any(is_same_place(shelter, refuge) for shelter in shelters)]


def _build_place_key(refuge: Refuge) -> tuple[int, str, str]:
    return refuge.town_id, build_name_key(refuge.name), text.fold(refuge.address)


def is_same_place(shelter: Shelter, refuge: Refuge) -> bool:
    """A shelter that was typed in during the crisis refers to no place, so it is compared by name."""
    if shelter.refuge is not None:
        return _build_place_key(shelter.refuge) == _build_place_key(refuge)
    return shelter.territory_id == refuge.town_id and build_name_key(shelter.name) == build_name_key(refuge.name)


def has_wholly_arrived(case: Case) -> bool:
    present = Stay.objects.filter(cases_queries.match_group(case, "case__"), is_superseded=False, left_at=None)
    return case.kind != CaseKind.SITE and sum(present.values_list("size", flat=True)) >= case.headcount


def select_still_sought(shelter: Shelter) -> QuerySet[Stay]:
    """Select the households that checked in while they were to rescue, missing or staying, and are still said to be."""
    present = shelter.households.filter(left_at=None, is_superseded=False, case__merged_into__isnull=False)
    is_whole = Q(case__counts__isnull=True) & ~Q(case__merged_into__kind=CaseKind.SITE)
    return present.filter(is_whole, case__status__in=engine.AT_RISK, case__status_at__lte=F("arrived_at"))


def must_confirm_register(shelter: Shelter) -> bool:
    """Return whether to ask the desk if its people are still there: a stay is about to lapse, or its crisis is over."""
    oldest = shelter.households.filter(left_at=None).annotate(**use.name_columns("shelter__")).order_by("arrived_at")
    stay = oldest.first()
    if stay is None:
        return False
    lapses_at = use.find_lapse(stay, stay.arrived_at, shelter.confirmed_at)
    if lapses_at and lapses_at - use.ASK_BEFORE <= clock.now():
        return True
    later = find_later_crisis(shelter.room.situation)
    return later is not None and max(filter(None, [stay.arrived_at, shelter.confirmed_at])) < later.activated_at


def find_later_crisis(situation: Situation) -> Situation | None:
    """Return the newest open crisis, if it began after this one had closed."""
    newest = cases_queries.select_overlapping(situation).order_by("pk").last() if situation.closed_at else None
    return newest if newest and situation.closed_at and newest.activated_at >= situation.closed_at else None


def list_alternatives(shelter: Shelter) -> list[Shelter]:
    """Return the other open shelters outside every order, starting with those that have free places."""
    others = select_shelters(shelter.room).filter(~match_under_order(), closed_at=None).exclude(pk=shelter.pk)
    return sorted(HazardAreas(shelter.room).sort(others), key=lambda each: each.is_full)


def find_duplicate_shelter(shelter: Shelter) -> Shelter | None:
    """Return another open shelter that seems to be the same place.

    Two shelters match if they come from the same plan entry, or have the same name and commune and no conflicting
    address.
    """
    for other in select_shelters(shelter.room).filter(closed_at=None, is_lent=False).exclude(pk=shelter.pk):
        addresses = {build_name_key(each.address) for each in (shelter, other) if each.address}
        is_namesake = build_name_key(other.name) == build_name_key(shelter.name) and len(addresses) < 2
        if (shelter.refuge_id and shelter.refuge_id == other.refuge_id) or (
            is_namesake and other.territory_id == shelter.territory_id
        ):
            return other
    return None


def select_offered(situation: Situation, *, is_by_link: bool) -> QuerySet[Case]:
    """Select what the picker may offer: each named case, and each stay that is only part of its case.

    Without an account, it offers only those whom a shelter expects. Being in a register is not such a reason.
    """
    current = Stay.objects.filter(is_superseded=False, case__isnull=False).values("case")
    is_part = Q(pk__in=current, size__lt=F("headcount"))
    known = cases_queries.select_known(situation).filter(cases_queries.IS_NAMED, continued_as=None)
    if situation.is_closed:
        known = known.filter(cases_queries.match_latest([situation.pk, *cases_queries.list_overlapping_ids(situation)]))
    offered = known.filter(Q(merged_into=None) | is_part).exclude(origin=CaseOrigin.SHELTER)
    offered = offered.exclude(name="", phones="", address="")
    if not is_by_link:
        return offered
    is_expected = Q(instruction=CaseInstruction.LEAVE) | Q(status__in=(*engine.AT_RISK, *engine.OUT)) | is_part
    return offered.filter(is_expected).exclude(status__in=engine.CASUALTIES).exclude(name="")


def select_expected(shelter: Shelter) -> QuerySet[Case]:
    """Select what a desk outside the crisis room is offered. A host sees only those whom an order sends to it."""
    expected = select_offered(shelter.room.situation, is_by_link=True)
    if not shelter.is_lent:
        return expected
    is_here = Q(pk__in=shelter.households.filter(case__isnull=False).values("case"))
    return expected.filter(Q(zone__shelter=shelter) | is_here)


def search_households(shelters: list[Shelter], query: str) -> QuerySet[Stay]:
    """Select the stays that match a name, an address or the digits of a phone number."""
    stays = Stay.objects.filter(shelter__in=shelters, is_superseded=False).exclude(name="")
    wanted = matching.Query(query)
    rows = stays.values_list("pk", "name", "address", "phone")
    found = Stay.objects.filter(pk__in=[pk for pk, *described in rows if wanted.finds(*described)])
    return found.select_related("shelter").order_by(F("left_at").desc(nulls_first=True), "name_key", "id")


def count_received(room: Room) -> int | None:
    """Return how many people the room's shelters have received; None if no register has an entry."""
    total: int | None = Stay.objects.filter(shelter__room=room, is_superseded=False).aggregate(n=Sum("size"))["n"]
    return total


def build_url(shelter: Shelter, room: Room) -> str:
    """Link to a shelter from a room. Another room's register may be closed to the reader, so that leads to the list."""
    if shelter.room_id != room.pk:
        return reverse("crisis:shelters", args=[room.pk])
    return reverse("crisis:shelter", args=[room.pk, shelter.pk])


def format_occupancy(shelter: Shelter) -> str:
    return ngettext("%(count)d person present", "%(count)d people present", shelter.occupancy) % {
        "count": shelter.occupancy
    }


def add_all_pets(stays: Sequence[Stay]) -> None:
    """Set `all_pets` on each: its own, and those of the lines that it replaced.

    They are read rather than copied, so that they leave with their line when it is unlinked or erased.
    """
    earlier = Stay.objects.filter(replaced_by__in=stays).exclude(pets="").order_by("pk")
    found = list(earlier.values_list("replaced_by", "pets"))
    for stay in stays:
        texts = [stay.pets, *(pets for kept_id, pets in found if kept_id == stay.pk)]
        stay.all_pets = " / ".join(dict.fromkeys(filter(None, texts)))
