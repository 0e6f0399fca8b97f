"""Measure the delay from the submission of a fiche to its first moderation decision."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from django.db.models import (
    BigIntegerField,
    Case,
    Count,
    Exists,
    F,
    Func,
    Min,
    OuterRef,
    Q,
    QuerySet,
    Value,
    When,
    Window,
)
from django.db.models.functions import Greatest, RowNumber
from django.db.models.lookups import GreaterThan, GreaterThanOrEqual

from boucle.commons.moderation.queries.stats import WEEK, Scope, match_scope, match_within_period, select_contributions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import Origin, State, Verb
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.situations.models import Situation

FIRST_DECISIONS = (Verb.PUBLISH, Verb.REJECT, Verb.RETURN, Verb.MERGE)


class Epoch(Func):
    """Unix time in whole seconds, computed natively on both databases."""

    output_field = BigIntegerField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        return super().as_sql(compiler, connection, template="CAST(strftime('%%%%s', %(expressions)s) AS INTEGER)")

    def as_postgresql(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        return super().as_sql(compiler, connection, template="CAST(EXTRACT(EPOCH FROM %(expressions)s) AS BIGINT)")


@dataclass(frozen=True)
class Decision:
    theme_id: int | None
    seconds: int  # from submission to first decision
    is_recent: bool  # True: in the last seven days; False: in the seven days before


@dataclass(frozen=True)
class DelayPercentiles:
    """Percentiles of the decision delay, in seconds. They are None if nothing was decided."""

    decided: int
    median: int | None
    p90: int | None


class LateListing(NamedTuple):
    contribution: Contribution
    waited: timedelta
    is_decided: bool


def list_late(situation: Situation) -> list[LateListing]:
    """Return the fiches that waited for a first decision longer than the situation allows, the longest first."""
    scope = Scope(situation.territory, situation)
    limit = timedelta(hours=situation.decision_hours)
    end = situation.closed_at or clock.now()
    decided = _select_first_decisions(scope, situation.activated_at).filter(
        GreaterThan(F("seconds"), limit.total_seconds())
    )
    late = [
        LateListing(each.contribution, each.at - each.contribution.created_at, True)
        for each in decided.select_related("contribution__theme")
    ]
    ended = Transition.objects.filter(
        contribution=OuterRef("pk"), verb__in=(*FIRST_DECISIONS, Verb.WITHDRAW), at__lte=end
    )
    undecided = select_contributions(scope).filter(
        ~Exists(ended), created_at__range=(situation.activated_at, end - limit), erased_at=None
    )
    late += [LateListing(each, end - each.created_at, False) for each in undecided.select_related("theme")]
    return sorted(late, key=lambda each: each.waited, reverse=True)


def list_recent_decisions(scope: Scope) -> list[Decision]:
    """Return the first decision on each fiche, for the decisions of the last two weeks."""
    now = clock.now()
    is_recent = Case(When(at__gte=now - WEEK, then=Value(True)), default=Value(False))
    queryset = _select_first_decisions(scope, now - 2 * WEEK).annotate(is_recent=is_recent)
    transitions = queryset.values_list("contribution__theme", "seconds", "is_recent")
    return [Decision(theme, seconds, bool(recent)) for theme, seconds, recent in transitions]


def compute_delay_percentiles(scope: Scope, since: datetime) -> DelayPercentiles:
    """Compute the median and 90th percentile in the database, for any number of decisions."""
    ranked = _select_first_decisions(scope, since).annotate(
        rank=Window(RowNumber(), order_by="seconds"), row_count=Window(Count("pk"))
    )
    return DelayPercentiles(
        **ranked.aggregate(
            decided=Count("pk"), median=_build_percentile_aggregate(50), p90=_build_percentile_aggregate(90)
        )
    )


def _select_first_decisions(scope: Scope, since: datetime) -> QuerySet[Transition]:
    """Select each fiche's first decision, if it was made after `since`. The delay is annotated as `seconds`.

    Imported fiches are left out: they are usually published by the import itself, and no author waits for them.
    """
    earlier = Transition.objects.filter(
        contribution=OuterRef("contribution"), number__lt=OuterRef("number"), verb__in=FIRST_DECISIONS
    )
    queryset = Transition.objects.filter(
        match_scope(scope, "contribution__"),
        match_within_period(scope.situation, "at"),
        ~Exists(earlier),
        ~Q(contribution__origin=Origin.IMPORT),
        at__gte=since,
        source=State.PROPOSED,
        verb__in=FIRST_DECISIONS,
    )
    seconds = Epoch("at") - Epoch("contribution__created_at")
    return queryset.order_by().annotate(seconds=Greatest(seconds, Value(0), output_field=BigIntegerField()))


def _build_percentile_aggregate(share: int) -> Min:
    """Build the SQL equivalent of `compute_percentile`, with `share` as a percentage.

    Each row must be annotated with `rank` (its position by delay, from 1) and `row_count` (the number of rows).
    """
    return Min("seconds", filter=Q(GreaterThanOrEqual(F("rank") * 100, F("row_count") * share)))


def compute_percentile(seconds: Sequence[int], share: float) -> int | None:
    """Nearest-rank percentile for `share` in 0–1; None if empty."""
    if not seconds:
        return None
    return sorted(seconds)[max(0, math.ceil(share * len(seconds)) - 1)]
