"""Queries on themes, templates and situations."""

import functools
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, TypedDict, cast

from django.conf import settings
from django.db.models import F, OuterRef, Q, QuerySet, Subquery, prefetch_related_objects

from boucle.foundation.core import clock, fast_select, formatting, stock_phrases
from boucle.foundation.core.languages import site_language, use_language, use_resident_language
from boucle.foundation.situations import registry
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.models import Situation, SituationQuerySet, Template, Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory, Within
from boucle.foundation.territories.queries import revision_cache

CURRENT_SITUATION_SQL = (
    "WHERE territory_id IN (SELECT outside_id FROM territories_within WHERE inside_id = %s) AND closed_at IS NULL"
    f" AND nature IN ({', '.join(['%s'] * len(PUBLIC_NATURES))})"
    f" ORDER BY nature <> '{Nature.REAL.value}',"
    " (SELECT distance FROM territories_within WHERE inside_id = %s AND outside_id = territory_id),"
    " activated_at DESC, id DESC LIMIT 1"
)


@dataclass(frozen=True)
class Branch:
    theme: Theme
    children: tuple[Branch, ...] = ()

    def list_themes(self) -> list[Theme]:
        return [self.theme, *(theme for child in self.children for theme in child.list_themes())]


def get_theme_tree(territory: Territory | None = None) -> list[Branch]:
    """Return the root branches. Their `Theme` instances are shared between requests and must not be modified.

    With a territory, they are read once for each of its revisions, which editing a theme raises.
    """
    if territory:
        return list(revision_cache.get_or_compute(territory, "themes", get_theme_tree))
    return list(_build_tree(_fetch_theme_rows()))


def _fetch_theme_rows() -> fast_select.Rows:
    return fast_select.fetch_rows(Theme, "ORDER BY rank, slug")


@functools.lru_cache(maxsize=1)
def _build_themes(rows: fast_select.Rows) -> list[Theme]:
    return fast_select.build_instances(Theme, rows)


@functools.lru_cache(maxsize=1)
def _build_tree(rows: fast_select.Rows) -> list[Branch]:
    below: dict[int | None, list[Theme]] = defaultdict(list)
    for theme in _build_themes(rows):
        below[theme.parent_id].append(theme)
    return [_build_branch(theme, below) for theme in below[None]]


def _build_branch(theme: Theme, below: dict[int | None, list[Theme]]) -> Branch:
    return Branch(theme, tuple(_build_branch(child, below) for child in below.get(theme.pk, ())))


def get_theme(slug: str) -> Theme:
    """Return an instance that is not shared with other requests, or raise `Theme.DoesNotExist`."""
    theme = fast_select.get_by_unique_field(Theme, "slug", slug)
    if theme is None:
        raise Theme.DoesNotExist(slug)
    return theme


def list_root_themes() -> list[Theme]:
    return [branch.theme for branch in get_theme_tree()]


def build_theme_choices(branches: Iterable[Branch], depth: int = 0, indent: str = "\u2003") -> list[tuple[str, str]]:
    """Return (slug, indented name) pairs. The default indent is an em space, which browsers do not collapse."""
    choices: list[tuple[str, str]] = []
    for each in branches:
        choices.append((each.theme.slug, indent * depth + each.theme.name))
        choices += build_theme_choices(each.children, depth + 1, indent)
    return choices


def map_theme_parents() -> dict[int, int | None]:
    return {theme.pk: theme.parent_id for theme in _build_themes(_fetch_theme_rows())}


def list_theme_subtree_ids(theme: Theme | int) -> list[int]:
    top = theme.pk if isinstance(theme, Theme) else theme
    parents = map_theme_parents()
    return sorted(parent for parent in parents if _is_in_subtree(parent, top, parents))


def _is_in_subtree(theme_id: int | None, top: int, parents: dict[int, int | None]) -> bool:
    seen: set[int] = set()
    while theme_id is not None and theme_id not in seen:
        if theme_id == top:
            return True
        seen.add(theme_id)
        theme_id = parents.get(theme_id)
    return False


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


class SituationFields(TypedDict, total=False):
    name: str
    nature: str
    hazard: str
    phase: str
    themes: list[Theme]
    introduction: str  # Markdown
    banner: str
    instructions: list[str]  # one sentence of Markdown each
    translations: dict[str, dict[str, list[str]]]  # see `Situation.translations`
    common_searches: list[str]
    asked_fields: list[str]
    decision_hours: int
    review_days: int
    end_review_on: Any  # date


DEFAULT_FIELDS: SituationFields = {"nature": "real", "decision_hours": 48, "review_days": 30}
MAX_NAME_LENGTH = 120
MAX_PLACE_LENGTH = 60
DEFAULT_END_REVIEW_DAYS = 30
COPIED_FIELDS = ("nature", "phase", "introduction", "banner", "instructions", "common_searches", "asked_fields")


def list_templates() -> list[Template]:
    return list(Template.objects.order_by("slug"))


def find_template(slug: str) -> Template | None:
    return Template.objects.filter(slug=slug).first()


def find_hazard_template(hazard: str) -> Template | None:
    return next((each for each in list_templates() if each.content.get("hazard") == hazard), None)


def build_template_fields(chosen: Template | None, territory: Territory) -> SituationFields:
    content = chosen.content if chosen else {}
    fields: dict[str, Any] = {**DEFAULT_FIELDS, **{name: content[name] for name in COPIED_FIELDS if name in content}}
    fields |= {name: content[name] for name in ("decision_hours", "review_days") if name in content}
    fields |= {name: _localize(content[name], territory) for name in ("banner", "introduction") if name in content}
    fields["end_review_on"] = clock.today() + timedelta(days=content.get("end_review_days", DEFAULT_END_REVIEW_DAYS))
    fields["instructions"] = list_instructions(chosen, territory) if chosen else []
    fields["themes"] = list_themes_by_slug(content.get("themes", ()))
    if chosen:
        fields["name"] = build_default_name(chosen, territory)
    return cast(SituationFields, fields)


def list_instructions(chosen: Template | None, territory: Territory, hazard: str = "", name: str = "") -> list[str]:
    """Return the instructions with which a situation starts. `hazard` is by default the template's."""
    content = chosen.content if chosen else {}
    lines = [_localize(each, territory) for each in content.get("instructions", ())]
    for find in registry.INSTRUCTION_FINDERS:
        lines = find(territory, hazard or content.get("hazard", ""), name, lines)
    return lines


@site_language()
def build_default_name(event: object, territory: Territory) -> str:
    """Name a crisis so that it cannot be taken for a neighbour's, or for last year's: its event, place and day."""
    label = str(event)
    with use_resident_language(territory.own_language):
        end = f", {territory.name[:MAX_PLACE_LENGTH]}, {formatting.format_short_date(clock.today())}"
        return stock_phrases.translate(label)[: MAX_NAME_LENGTH - len(end)] + end


def _localize(text: str, territory: Territory) -> str:
    """Return a template's French text with the country's words, and in the site's language if it is a stock phrase."""
    for french, local in territory.national.model_words.items():
        text = text.replace(french, local)
    with use_language(settings.LANGUAGE_CODE, territory.national):
        return stock_phrases.translate(text)
