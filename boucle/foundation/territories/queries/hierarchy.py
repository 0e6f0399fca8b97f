"""Territory lookups and hierarchy queries."""

from collections.abc import Iterable

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Lower

from boucle.foundation.core import fast_select
from boucle.foundation.territories.engine import codes
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import PostalName, Territory, Within


def list_ancestor_ids(territory_id: int) -> list[int]:
    """Return the ids of the territory and its ancestors, closest first. Items escalate in this order."""
    around = Within.objects.filter(inside=territory_id).order_by("distance", "outside_id")
    return list(around.values_list("outside_id", flat=True))


def list_descendant_ids(territory: Territory) -> QuerySet[Within, int]:
    return Within.objects.filter(outside=territory).values_list("inside_id", flat=True)


def select_overlapping_ids(territory_ids: Iterable[int]) -> QuerySet[Within, int]:
    """Select the territories that share ground with these: themselves, those inside, and all that contain any of them.

    A basin and a group of communes overlap when they share a commune, although neither contains the other.
    """
    inside = Within.objects.filter(outside__in=list(territory_ids)).values("inside")
    return Within.objects.filter(inside__in=inside).values_list("outside", flat=True)


def match_within(outside: Iterable[int], path: str = "territory") -> Exists:
    """Match the rows that lie in one of the `outside` territories. `path` is the lookup of a row's territory.

    Use this when other filters leave few rows. It is then faster than `territory__in=`, which first reads the rows of
    every descendant.
    """
    return Exists(Within.objects.filter(inside=OuterRef(path), outside__in=list(outside)))


def select_granting_ids(outside: Iterable[int], access: GroupAccess) -> QuerySet[Within, int]:
    """Select these territories, and those inside them that grant them this access."""
    return Within.objects.granting(access).filter(outside__in=outside).values_list("inside", flat=True)


def match_granting(outside: Iterable[int], access: GroupAccess, path: str = "territory") -> Exists:
    """Like `match_within`, without the communes that refuse this access. Use it for whatever is not public."""
    return Exists(Within.objects.granting(access).filter(inside=OuterRef(path), outside__in=list(outside)))


def match_containing(inside: int, path: str = "territory") -> Exists:
    """Filter the rows whose territory is this one or one of its ancestors."""
    return Exists(Within.objects.filter(inside=inside, outside=OuterRef(path)))


def match_granted_by(inside: int, access: GroupAccess, path: str = "territory") -> Exists:
    """Like `match_containing`, without the ancestors to which this territory refuses this access."""
    return Exists(Within.objects.granting(access).filter(inside=inside, outside=OuterRef(path)))


def list_refusing(group: Territory, access: GroupAccess) -> list[Territory]:
    """Return the communes of a group that refuse it this access."""
    return [] if group.level == Level.COMMUNE else list(list_communes(group).filter(group_access__lt=access))


def match_overlapping(territory_id: int, path: str = "territory") -> Q:
    """Match the rows whose territory shares ground with this one. See `select_overlapping_ids`."""
    return Q(**{f"{path}__in": select_overlapping_ids([territory_id])})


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


def find_group(place: Territory) -> Territory:
    """Return the open territory through which the site serves `place`: the closest around it, or else itself."""
    if place.is_open:
        return place
    return next(iter(_list_nearest_open(place.pk)), place)


def is_hosted(place: Territory) -> bool:
    """Return whether a commune lies in a group that the site serves, and has not left it.

    Unlike a guest, it may be open itself: it then chooses the group's rights, but cannot leave.
    """
    if place.level != Level.COMMUNE or place.group_access == GroupAccess.NONE:
        return False
    return Within.objects.filter(inside=place, distance__gt=0, outside__is_open=True).exists()


def is_served(place: Territory) -> bool:
    """Return whether a territory has its own public pages: it is open, or lies inside an open one."""
    return find_group(place).is_open


@fast_select.cache_sql
def _list_nearest_open(territory_id: int) -> QuerySet[Territory]:
    return Territory.objects.open().filter(inward__inside=territory_id).order_by("inward__distance", "code")[:1]
