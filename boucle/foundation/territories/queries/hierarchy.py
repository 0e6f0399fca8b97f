"""Territory lookups and hierarchy queries."""

from collections.abc import Iterable

from django.db.models import Exists, OuterRef, QuerySet
from django.db.models.functions import Lower

from boucle.foundation.core import fast_select
from boucle.foundation.territories.engine import codes
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import PostalName, Territory, Within


def list_ancestor_ids(territory_id: int) -> list[int]:
    """Return the ids of the territory and its ancestors, closest first. Items escalate in this order."""
    around = Within.objects.filter(inside=territory_id).order_by("distance", "outside_id")
    return list(around.values_list("outside_id", flat=True))


def list_descendant_ids(territory: Territory) -> QuerySet[Within, int]:
    return Within.objects.filter(outside=territory).values_list("inside_id", flat=True)


def match_within(outside: Iterable[int], path: str = "territory") -> Exists:
    """Match the rows that lie in one of the `outside` territories. `path` is the lookup of a row's territory.

    Use this when other filters leave few rows. It is then faster than `territory__in=`, which first reads the rows of
    every descendant.
    """
    return Exists(Within.objects.filter(inside=OuterRef(path), outside__in=list(outside)))


def match_containing(inside: int, path: str = "territory") -> Exists:
    """Filter the rows whose territory is this one or one of its ancestors."""
    return Exists(Within.objects.filter(inside=inside, outside=OuterRef(path)))


def is_within(territory_id: int, outside_id: int) -> bool:
    return Within.objects.filter(inside=territory_id, outside=outside_id).exists()


def list_communes(territory: Territory) -> QuerySet[Territory]:
    inside = Territory.objects.filter(outward__outside=territory, level=Level.COMMUNE)
    return inside.order_by("name", "code")


def find_by_slug(slug: str) -> Territory | None:
    return fast_select.get_by_unique_field(Territory, "slug", slug) if _is_printable_ascii(slug) else None


def find_by_code(code: str) -> Territory | None:
    """Find a territory by its code. The code of a merged commune or of a district gives the current commune."""
    if not _is_printable_ascii(code):
        return None
    return fast_select.get_by_unique_field(Territory, "code", codes.resolve_current_code(code))


def list_by_national_code(code: str) -> list[Territory]:
    """Return the territories with this code in France or in Belgium, whose five-digit codes overlap."""
    return [found for prefix in ("", "BE-") if (found := find_by_code(prefix + code))]


def _is_printable_ascii(text: str) -> bool:
    # Reject unusual characters, which could make PostgreSQL or the UTF-8 encoder raise.
    return bool(text) and text.isascii() and text.isprintable()


def list_open_territories() -> QuerySet[Territory]:
    return Territory.objects.open().order_by(Lower("name"), "code")


def get_postal_codes(territory_ids: Iterable[int]) -> dict[int, list[str]]:
    named = PostalName.objects.filter(territory__in=list(territory_ids)).exclude(postal_code="")
    codes: dict[int, list[str]] = {}
    for territory_id, code in named.values_list("territory_id", "postal_code").order_by("postal_code").distinct():
        codes.setdefault(territory_id, []).append(code)
    return codes


def find_nearest_open(place: Territory) -> Territory:
    """Return the closest territory that contains `place` and has its own site, or `place` itself if there is none."""
    if place.is_open:
        return place
    territories = Territory.objects.open().filter(inward__inside=place.pk)
    return territories.order_by("inward__distance", "code").first() or place
