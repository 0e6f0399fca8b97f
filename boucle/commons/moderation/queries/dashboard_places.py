"""What comes from each commune, where nothing comes from, which theme is covered where."""

import heapq
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Case, Count, Exists, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce

from boucle.commons.moderation.queries import figures
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

DAYS = 8
COMPARED = 100  # communes whose fiches the page counts, the most populated ones; the files hold them all
MUTE = 3  # silent communes that it names


@dataclass(frozen=True)
class Commune:
    pk: int
    name: str
    code: str
    population: int | None
    total: int
    public: int
    by_day: tuple[int, ...]
    last: date | None  # of the last fiche, when it came in these days

    @property
    def is_silent(self) -> bool:
        return self.total == 0


@dataclass(frozen=True)
class Communes:
    """`shown`: the most populated ones, those that spoke lately, and the first silent ones, by population."""

    shown: list[Commune]
    total: int
    silent: int


@dataclass(frozen=True)
class Amount:
    """Fiches of one place under one theme."""

    place: int
    theme_id: int | None
    total: int
    public: int


def amounts(scope: figures.Scope, places: QuerySet[Territory]) -> list[Amount]:
    """What came from these places, by place and theme; one query, along an index that holds all that it counts."""
    contributions = figures.from_place(scope, places.order_by().values("pk")).filter(figures.match_fiches())
    grouped = contributions.values_list("territory", "theme")
    counted = grouped.annotate(total=Count("id"), public=Count("id", filter=Q(state=State.PUBLISHED)))
    return [Amount(*row) for row in counted]


def daily(scope: figures.Scope, span: Sequence[date]) -> dict[int, list[int]]:
    """What each place proposed on each of these days, along the index of moments; one query."""
    ranked = reversed(list(enumerate(span)))
    bucket = Case(*(When(at__gte=figures.midnight(day), then=Value(rank)) for rank, day in ranked))
    steps = Transition.objects.filter(
        figures.match_scope(scope, "contribution__"), verb=Verb.PROPOSE, at__gte=figures.midnight(span[0])
    )
    counted = steps.order_by().annotate(bucket=bucket).values_list("contribution__territory", "bucket")
    found: dict[int, list[int]] = defaultdict(lambda: [0] * len(span))
    for place, rank, amount in counted.annotate(amount=Count("id")):
        found[place][rank] = amount
    return found


def compare_communes(scope: figures.Scope, *, is_whole: bool = False) -> tuple[Communes, list[Amount]]:
    """The communes of the territory with what came from each, and the same by theme; all of them with `is_whole`."""
    span = figures.days(DAYS)
    by_day = daily(scope, span)
    inside = Territory.objects.filter(level=Level.COMMUNE, pk__in=figures.inside(scope.territory))
    ordered = inside.order_by(Coalesce("population", 0).desc(), "name", "pk")
    silent = list(ordered.filter(~Exists(figures.from_place(scope, OuterRef("pk")))).values_list("pk", flat=True))
    total = inside.count()
    if not is_whole and total > COMPARED:
        spoke = heapq.nlargest(COMPARED, by_day, key=lambda place: sum(by_day[place]))
        largest = ordered.values_list("pk", flat=True)[:COMPARED]
        ordered = ordered.filter(pk__in={*spoke, *largest, *silent[:MUTE]})
    counted = amounts(scope, ordered)
    sums: dict[int, tuple[int, int]] = defaultdict(lambda: (0, 0))
    for amount in counted:
        before = sums[amount.place]
        sums[amount.place] = before[0] + amount.total, before[1] + amount.public
    shown = [
        Commune(pk, name, code, population, *sums[pk], tuple(by_day[pk]), last_day(by_day[pk], span))
        for pk, name, code, population in ordered.values_list("pk", "name", "code", "population")
    ]
    return Communes(shown, total, len(silent)), counted


def last_day(by_day: Sequence[int], span: Sequence[date]) -> date | None:
    spoken = [day for day, amount in zip(span, by_day, strict=True) if amount]
    return spoken[-1] if spoken else None


def coverage(counted: Sequence[Amount], roots: Mapping[int, int]) -> dict[tuple[int, int | None], int]:
    """Published fiches by place and root theme; `roots` gives the root above each theme."""
    found: dict[tuple[int, int | None], int] = defaultdict(int)
    for amount in counted:
        if amount.public:
            found[amount.place, roots.get(amount.theme_id or 0)] += amount.public
    return dict(found)
