"""What is going on, where: situations of a territory and of those around it."""

from collections.abc import Iterable
from datetime import date

from django.db.models import F, OuterRef, Q, QuerySet, Subquery

from boucle.foundation.core import clock, rows
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.situations.queries.themes import Branch, theme_tree
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory, Within

CURRENT = (
    "WHERE territory_id IN (SELECT outside_id FROM territories_within WHERE inside_id = %s) AND closed_at IS NULL"
    f" AND nature IN ({', '.join(['%s'] * len(PUBLIC_NATURES))})"
    f" ORDER BY nature <> '{Nature.REAL.value}',"
    " (SELECT distance FROM territories_within WHERE inside_id = %s AND outside_id = territory_id),"
    " activated_at DESC, id DESC LIMIT 1"
)


def list_around(territory: Territory) -> QuerySet[Situation]:
    """Situations of a territory and of those around it, closed ones too, newest first; `territory` comes along."""
    around = Within.objects.filter(inside=territory).values("outside")
    return Situation.objects.filter(territory__in=around).select_related("territory").order_by("-activated_at", "-id")


def active(territory: Territory) -> list[Situation]:
    """What goes on here now: real crises, then planned events, then exercises and tests, newest first; one query."""
    situations = list_around(territory).filter(closed_at__isnull=True)
    return sorted(situations, key=lambda each: (each.nature not in PUBLIC_NATURES, each.nature != Nature.REAL))


def list_overlapping(territory: Territory) -> list[Situation]:
    """Open public situations in or around a territory: real ones first, then the newest; one query."""
    overlaps = territories.lies_around(territory.pk) | territories.lies_in([territory.pk])
    found = Situation.objects.filter(overlaps, closed_at=None, nature__in=PUBLIC_NATURES).select_related("territory")
    return sorted(found.order_by("-activated_at", "-id"), key=lambda each: each.nature != Nature.REAL)


def current(territory: Territory) -> Situation | None:
    """The one that the home shows and that new reports, requests and fiches join. One query.

    Real crises before planned events, then the closest: a commune keeps its own when its basin opens another."""
    situation = next(iter(rows.select(Situation, CURRENT, territory.pk, *PUBLIC_NATURES, territory.pk)), None)
    if situation is not None and situation.territory_id == territory.pk:
        situation.territory = territory
    return situation


def by_slug(territory: Territory, slug: str) -> Situation | None:
    """A situation by its address, closed or not: its own, else that of the closest territory around, else of one
    inside (the exercise of a commune is read from the home of its basin); one query."""
    around = Within.objects.filter(inside=territory, outside=OuterRef("territory")).values("distance")
    inside = Within.objects.filter(outside=territory, inside=OuterRef("territory")).values("distance")
    situations = Situation.objects.filter(slug=slug).select_related("territory")
    found = situations.annotate(outward=Subquery(around), inward=Subquery(inside))
    found = found.filter(Q(outward__isnull=False) | Q(inward__isnull=False))
    nearest = (F("outward").asc(nulls_last=True), F("inward").asc(nulls_last=True))
    return found.order_by(*nearest, "-activated_at", "-id").first()


def own(territory: Territory) -> QuerySet[Situation]:
    """The situations that its coordinators manage: those still open first, newest first; people come along."""
    situations = Situation.objects.filter(territory=territory).select_related("activated_by", "closed_by", "territory")
    return situations.order_by(F("closed_at").asc(nulls_first=True), "-activated_at", "-id")


def due_for_review(on: date | None = None) -> QuerySet[Situation]:
    """Open situations whose end review has come."""
    day = on or clock.today()
    return Situation.objects.filter(closed_at__isnull=True, end_review_on__lte=day).select_related("territory")


def due_for_reminder(on: date | None = None) -> QuerySet[Situation]:
    """Those among them whose coordinators were not written about this date yet."""
    condition = Q(reminded_for__isnull=False) & Q(reminded_for=F("end_review_on"))
    return due_for_review(on).exclude(condition).order_by("id")


def offered_themes(situation: Situation | None = None) -> list[Branch]:
    """The themes that a form offers: those of the situation with everything below them, else the whole tree."""
    tree = theme_tree()
    if situation is None:
        return tree
    chosen = set(situation.themes.values_list("id", flat=True))
    return [kept for root in tree if (kept := prune(root, chosen)) is not None] if chosen else tree


def prune(root: Branch, chosen: set[int]) -> Branch | None:
    """A root chosen keeps all its children; a root not chosen keeps only those that are."""
    if root.theme.pk in chosen:
        return root
    children = tuple(child for child in root.children if child.theme.pk in chosen)
    return Branch(root.theme, children) if children else None


def themes_by_slug(slugs: Iterable[str]) -> list[Theme]:
    """The themes of these slugs, in the order of the tree; an unknown slug is left out."""
    return list(Theme.objects.filter(slug__in=list(slugs)))
