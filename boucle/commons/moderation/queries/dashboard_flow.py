"""Count the submissions, the publications and the moderation backlog for each day, for the dashboard."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Case, Count, Value, When

from boucle.commons.moderation.queries import stats
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Transition


@dataclass(frozen=True)
class DailyFlow:
    day: date
    proposed: int
    published: int
    backlog: int  # undecided at the end of the day


def compute_flow(scope: stats.Scope, to_decide: int, count: int = 11) -> list[DailyFlow]:
    """Return the submissions, publications and backlog of the last `count` days, in one query.

    Past backlogs are computed backwards from `to_decide`, which is today's backlog.
    """
    dates = stats.list_last_days(count)
    bucket = Case(
        *(When(at__gte=clock.start_of_day(day), then=Value(index)) for index, day in reversed(list(enumerate(dates)))),
        default=Value(-1),
    )
    transitions = Transition.objects.filter(
        stats.match_scope(scope, "contribution__"), at__gte=clock.start_of_day(dates[0])
    ).order_by()
    grouped = transitions.annotate(bucket=bucket).values_list("bucket", "verb", "source", "target")
    days = {index: [0, 0, 0] for index in range(-1, count)}  # proposed, published, change in backlog
    for index, verb, source, target, amount in grouped.annotate(amount=Count("id")):
        enters = target == State.PROPOSED
        leaves = source == State.PROPOSED
        days[index][0] += amount * (verb == Verb.PROPOSE)
        days[index][1] += amount * (verb == Verb.PUBLISH and leaves)
        days[index][2] += amount * (enters - leaves)
    backlog = to_decide
    result = []
    for index in range(count - 1, -1, -1):
        proposed, published, gain = days[index]
        result.append(DailyFlow(dates[index], proposed, published, max(0, backlog)))
        backlog -= gain
    return result[::-1]
