"""Create basins (groups of communes that share a risk), open territories, and invalidate their cached pages."""

from collections.abc import Collection, Sequence

from django.conf import settings
from django.db import transaction
from django.db.models import Count, F, Max, Value
from django.db.models.functions import Greatest
from django.utils.text import slugify

from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.images import EncodedImage
from boucle.foundation.territories import events
from boucle.foundation.territories.engine import names
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Departure, Logo, PostalName, Profile, Territory, Within
from boucle.foundation.territories.queries import hierarchy

MAX_CODE_LENGTH = 20


class InvalidBasinError(ValueError):
    """A basin needs a name and at least one commune."""


@transaction.atomic
def save_basin(*, name: str, communes: Collection[Territory]) -> Territory:
    """Create a basin, or replace the communes of the basin that has this name.

    The basin is placed inside every territory that contains all of its communes, so that its items can escalate there.
    """
    name = fit(Territory, "name", text.clean_line(name))
    slug = fit(Territory, "slug", slugify(names.fold(name)))
    members = {commune.pk: commune for commune in communes if commune.level == Level.COMMUNE}
    if not slug or not members or len(members) != len({commune.pk for commune in communes}):
        raise InvalidBasinError
    basin = Territory.objects.filter(level=Level.BASIN, slug__in=(slug, f"bassin-{slug}")).first()
    basin = basin or _create_basin(name, slug, next(iter(members.values())).country)
    Within.objects.filter(outside=basin).exclude(inside=basin).delete()
    Within.objects.filter(inside=basin).exclude(outside=basin).delete()
    Within.objects.bulk_create(Within(inside_id=pk, outside=basin, distance=1) for pk in sorted(members))
    Within.objects.bulk_create(_build_ancestor_links(basin, list(members)))
    _update_basin_stats(basin, list(members.values()))
    return basin


def _create_basin(name: str, slug: str, country: str) -> Territory:
    if Territory.objects.filter(slug=slug).exists():
        slug = fit(Territory, "slug", f"bassin-{slug}")
    basin = Territory.objects.create(
        code=_build_unique_code(slug), slug=slug, name=name, level=Level.BASIN, country=country
    )
    Within.objects.create(inside=basin, outside=basin, distance=0)
    PostalName.objects.create(territory=basin, postal_code="", folded=names.fold(name))
    return basin


def _build_unique_code(slug: str) -> str:
    code = slug[:MAX_CODE_LENGTH].strip("-")
    taken = set(Territory.objects.filter(code__startswith=code[:15]).values_list("code", flat=True))
    numbered = (f"{code[:16]}-{number}" for number in range(2, 1000))
    return code if code not in taken else next(other for other in numbered if other not in taken)


def _build_ancestor_links(basin: Territory, members: Sequence[int]) -> list[Within]:
    """Build the Within rows of a basin. It lies inside each territory that contains all of its communes.

    A basin is never placed inside another basin.
    """
    ancestors = Within.objects.filter(inside__in=members, distance__gt=0).exclude(outside__level=Level.BASIN)
    shared = ancestors.values("outside").annotate(held=Count("pk"), far=Max("distance")).filter(held=len(members))
    ordered = shared.order_by("far", "outside").values_list("outside", flat=True)
    return [Within(inside=basin, outside_id=outside, distance=step) for step, outside in enumerate(ordered, start=1)]


def _update_basin_stats(basin: Territory, members: Sequence[Territory]) -> None:
    points = [
        (territory.lat, territory.lon)
        for territory in members
        if territory.lat is not None and territory.lon is not None
    ]
    basin.population = sum(territory.population or 0 for territory in members)
    basin.lat = sum(lat for lat, _ in points) / len(points) if points else None
    basin.lon = sum(lon for _, lon in points) / len(points) if points else None
    basin.save(update_fields=["population", "lat", "lon"])
    bump_revision(territory_id=basin.pk)


@transaction.atomic
def open_territory(*, territory: Territory) -> Territory:
    """Open a territory, which gives pages to it and to every territory inside it."""
    territory.is_open = True
    territory.save(update_fields=["is_open"])
    bump_revision(territory_id=territory.pk)
    events.territory_opened.send(sender=Territory)
    return territory


@transaction.atomic
def set_logo(*, territory: Territory, logo: EncodedImage | None) -> None:
    """Replace a territory's logo, or remove it."""
    Logo.objects.filter(territory=territory).delete()
    if logo:
        Logo.objects.create(territory=territory, image=logo.image)
    territory.logo = logo.key if logo else ""
    territory.save(update_fields=["logo"])
    bump_revision(territory_id=territory.pk)


@transaction.atomic
def set_language(*, territory: Territory, language: str) -> None:
    if language != (territory.own_language or settings.LANGUAGE_CODE):
        territory.language = language
        territory.save(update_fields=["language"])
        bump_revision(territory_id=territory.pk)


@transaction.atomic
def save_profile(*, territory: Territory, name: str, **fields: str) -> None:
    """Set the displayed name, or with "" the official one, and the other columns of `Profile`."""
    profile, _is_new = Profile.objects.update_or_create(territory=territory, defaults=fields)
    official_name = profile.official_name or territory.name
    name = text.clean_line(name) or official_name
    profile.official_name = "" if name == official_name else official_name
    profile.former_names = sorted({*profile.former_names, territory.name} - {name})
    profile.save(update_fields=["official_name", "former_names"])
    territory.name = name
    territory.save(update_fields=["name"])
    bump_revision(territory_id=territory.pk)


@transaction.atomic
def set_group_access(*, commune: Territory, access: GroupAccess, is_chosen: bool = True) -> None:
    """Set what the group may do in a commune. `is_chosen` is False for a default, which the commune is then shown."""
    commune.group_access = access
    commune.access_chosen_at = clock.now() if is_chosen else None
    commune.save(update_fields=["group_access", "access_chosen_at"])
    if not commune.has_left:
        Departure.objects.filter(territory=commune).delete()
    bump_revision(territory_id=commune.pk)
    events.group_access_changed.send(sender=Territory, commune=commune)


@transaction.atomic
def switch_tool(*, territory: Territory, key: str, is_on: bool) -> None:
    """Add an optional tool to the menu of a territory's staff, or take it out."""
    stored = Territory.objects.select_for_update().get(pk=territory.pk)
    others = [each for each in stored.tools.split() if each != key]
    territory.tools = " ".join([*others, key] if is_on else others)
    territory.save(update_fields=["tools"])


def bump_revision(*, territory_id: int) -> None:
    bump_revisions(territory_ids=[territory_id])


@transaction.atomic
def bump_revisions(*, territory_ids: Collection[int]) -> None:
    """Invalidate all that is cached for the changed territories, those inside them and those that contain any of these.

    Rows are locked in id order, to avoid deadlocks. A revision is at least the current time in milliseconds, so that
    restoring a backup never reuses a revision.
    """
    changed = Territory.objects.filter(pk__in=hierarchy.select_overlapping_ids(territory_ids))
    # With a stronger lock, every form of the territory would wait to check its foreign key.
    list(changed.select_for_update(no_key=True).order_by("pk").values_list("pk"))
    now = int(clock.now().timestamp() * 1000)
    changed.update(revision=Greatest(F("revision") + 1, Value(now)))
