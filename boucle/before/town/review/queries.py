"""Find possible duplicates, places that are not on the map, and official risks that the town lacks."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from boucle.before.town.enums import Content, StakeType
from boucle.before.town.models import Refuge, Risk, Site
from boucle.before.town.records import queries, types
from boucle.foundation.core import text
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.models import KnownRisk, Territory

PEOPLE = "people"  # the kind of a doubt about holders; other kinds are values of `Content`
# The columns on which two records look alike. The first one is their name.
LIKENESS: dict[str, tuple[str, ...]] = {
    PEOPLE: ("contact__name",),
    Content.DIRECTORY: ("function", "organisation", "contact", "stands_in_for"),
    Content.RESERVE: ("name",),
    Content.STAKES: ("name",),
    Content.REFUGES: ("name",),
    Content.MEANS: ("name", "holder", "place"),
    Content.RISKS: ("label", "territory"),
}


@dataclass(frozen=True)
class Doubt:
    """Rows that may be one person or one thing."""

    kind: str
    name: str
    ids: list[int]


def select_kind(town: Territory, kind: str) -> QuerySet[Any]:
    if kind == PEOPLE:
        return queries.select_current_holders(town)
    return queries.select_records(types.BY_CONTENT[kind].model, town)


def list_doubts(town: Territory, kinds: Iterable[str] = LIKENESS) -> Iterator[Doubt]:
    for kind in kinds:
        groups: defaultdict[tuple[Any, ...], list[Any]] = defaultdict(list)
        rows = select_kind(town, kind).order_by("pk").values_list("pk", "is_distinct", *LIKENESS[kind])
        for pk, is_distinct, name, *others in rows:
            if name:
                groups[frozenset(text.tokenize(name)), *others].append((pk, is_distinct, name))
        for group in groups.values():
            ids, answers, names = zip(*group, strict=True)
            if len(ids) > 1 and not all(answers):
                yield Doubt(kind, names[0], list(ids))


def select_unlocated(model: type[Site | Refuge]) -> QuerySet[Any]:
    """The row that counts vulnerable people at home has no place of its own."""
    places: QuerySet[Any] = model.objects.filter(lat=None, is_retired=False)
    return places.exclude(variety=StakeType.VULNERABLE) if model is Site else places


def list_new_risks(town: Territory) -> list[KnownRisk]:
    """A town has an official risk if it has its code, its name, or a hazard that the register lists only once."""
    recorded = list(queries.select_records(Risk, town))
    codes = {each.code for each in recorded}
    labels = {each.label.casefold() for each in recorded}
    official = list(KnownRisk.objects.filter(territory=town).order_by("code"))
    hazards = {each.hazard for each in recorded} & find_single_hazards(official)
    return [
        risk
        for risk in official
        if not (risk.code in codes or risk.label.casefold() in labels or risk.hazard in hazards)
    ]


def find_single_hazards(official: Iterable[KnownRisk]) -> set[str]:
    counts = Counter(risk.hazard for risk in official)
    return {hazard for hazard, count in counts.items() if count == 1} - {"", Hazard.OTHER}
