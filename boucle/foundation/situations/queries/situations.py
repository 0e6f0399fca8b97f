"""Queries on the situations of a territory and of those around it, and on the themes that a situation offers."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.db.models import F, OuterRef, Q, QuerySet, Subquery, prefetch_related_objects

from boucle.foundation.core import clock, fast_select
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.models import Situation, SituationQuerySet, Theme
from boucle.foundation.situations.queries.themes import Branch, get_theme_tree
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory, Within

CURRENT_SITUATION_SQL = (
    "WHERE territory_id IN (SELECT outside_id FROM territories_within WHERE inside_id = %s) AND closed_at IS NULL"
    f" AND nature IN ({', '.join(['%s'] * len(PUBLIC_NATURES))})"
    f" ORDER BY nature <> '{Nature.REAL.value}',"
    " (SELECT distance FROM territories_within WHERE inside_id = %s AND outside_id = territory_id),"
    " activated_at DESC, id DESC LIMIT 1"
)


def list_applicable_situations(territory: Territory) -> SituationQuerySet:
    around = Within.objects.filter(inside=territory).values("outside")
    return Situation.objects.filter(territory__in=around).select_related("territory").order_by("-activated_at", "-id")


def list_active_situations(territory: Territory) -> list[Situation]:
    situations = list_applicable_situations(territory).running()
    return sorted(situations, key=lambda each: (each.nature not in PUBLIC_NATURES, each.nature != Nature.REAL))


def list_overlapping(territory: Territory) -> list[Situation]:
    """Return the open public situations that share ground with a territory, real crises first."""
    found = _list_overlapping(territory.pk)
    for situation in found:
        if situation.territory_id == territory.pk:
            situation.territory = territory
    prefetch_related_objects(found, "territory")
    return sorted(found, key=lambda each: each.nature != Nature.REAL)


@fast_select.cache_sql
def _list_overlapping(territory_id: int) -> QuerySet[Situation]:
    overlaps = territories_queries.match_overlapping(territory_id)
    return Situation.objects.running().public().filter(overlaps).order_by("-activated_at", "-id")


def get_current_situation(territory: Territory) -> Situation | None:
    """Return the situation that the home page shows and that new contributions join.

    A real crisis is preferred to a planned event. Among equals, the closest territory's situation is chosen, so a
    commune's own situation comes before that of its basin.
    """
    situation = next(
        iter(fast_select.select(Situation, CURRENT_SITUATION_SQL, territory.pk, *PUBLIC_NATURES, territory.pk)), None
    )
    if situation is not None and situation.territory_id == territory.pk:
        situation.territory = territory
    return situation


def find_by_slug(territory: Territory, slug: str) -> Situation | None:
    """Find an open or closed situation by slug, in the territory, then its ancestors, then its descendants.

    Descendants are searched because a commune's exercise is shown on the site of its basin (a group of communes).
    """
    around = Within.objects.filter(inside=territory, outside=OuterRef("territory")).values("distance")
    inside = Within.objects.filter(outside=territory, inside=OuterRef("territory")).values("distance")
    situations = Situation.objects.filter(slug=slug).select_related("territory")
    found = situations.annotate(outward=Subquery(around), inward=Subquery(inside))
    found = found.filter(Q(outward__isnull=False) | Q(inward__isnull=False))
    nearest = (F("outward").asc(nulls_last=True), F("inward").asc(nulls_last=True))
    return found.order_by(*nearest, "-activated_at", "-id").first()


def list_own_situations(territory: Territory) -> QuerySet[Situation]:
    situations = Situation.objects.filter(territory=territory).select_related("activated_by", "closed_by", "territory")
    return situations.order_by(F("closed_at").asc(nulls_first=True), "-activated_at", "-id")


def list_due_for_review(on: date | None = None) -> QuerySet[Situation]:
    day = on or clock.today()
    return Situation.objects.running().filter(end_review_on__lte=day).select_related("territory")


def list_due_for_reminder(on: date | None = None) -> QuerySet[Situation]:
    condition = Q(reminded_for__isnull=False) & Q(reminded_for=F("end_review_on"))
    return list_due_for_review(on).exclude(condition).order_by("id")


def list_offered_themes(situation: Situation | None = None, territory: Territory | None = None) -> list[Branch]:
    tree = get_theme_tree(territory)
    if situation is None:
        return tree
    chosen = get_chosen_theme_ids(situation)
    return [pruned for root in tree if (pruned := _prune_branch(root, chosen)) is not None] if chosen else tree


def get_chosen_theme_ids(situation: Situation) -> set[int]:
    return {pk for (pk,) in _list_chosen_themes(situation.pk)}


@fast_select.cache_sql
def _list_chosen_themes(situation_id: int) -> QuerySet[Any, tuple[int]]:
    return Situation.themes.through.objects.filter(situation=situation_id).values_list("theme")


def _prune_branch(root: Branch, chosen: set[int]) -> Branch | None:
    """Return a root theme with only its chosen children, or None if nothing in this branch is chosen.

    If the root itself is chosen, it keeps all its children.
    """
    if root.theme.pk in chosen:
        return root
    children = tuple(child for child in root.children if child.theme.pk in chosen)
    return Branch(root.theme, children) if children else None


def list_themes_by_slug(slugs: Iterable[str]) -> list[Theme]:
    return list(Theme.objects.filter(slug__in=list(slugs)))
