"""What a return, a handover and a closing lead with: the six figures, who is not safe yet, and the doors left."""

from dataclasses import dataclass

from django.db.models import Case as Switch
from django.db.models import Count, Q, When
from django.utils.translation import ngettext

from boucle.during.cases import queries
from boucle.during.cases import tally as cases_tally
from boucle.during.cases.enums import UNSETTLED, CaseKind
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people import figures
from boucle.during.crisis.people.display import Row
from boucle.foundation.situations.models import Situation

# A site stands for many people, so it must not fall off the end of a short list.
FIRST_ROWS = Switch(When(queries.IN_EMERGENCY, then=0), When(kind=CaseKind.SITE, then=1), default=2)


@dataclass(frozen=True)
class Unaccounted:
    rows: list[Row]  # the gravest of the people, households and sites
    row_count: int
    tally: cases_tally.Tally
    streets: list[tuple[str, int]]  # with their number of doors

    def __bool__(self) -> bool:
        return bool(self.row_count or self.tally.open_people or self.streets or self.displaced)

    @property
    def displaced(self) -> int:
        return self.tally.rows["displaced"]

    @property
    def doors(self) -> int:
        return sum(count for _street, count in self.streets)

    @property
    def hidden_count(self) -> int:
        return self.row_count - len(self.rows)

    @property
    def summary(self) -> str:
        """One line without a name, for the log."""
        return figures.join_notes(figures.describe_states(self.tally, UNSETTLED), self.homes_summary)

    @property
    def homes_summary(self) -> str:
        doors = self.doors
        homes = self.displaced
        parts = (
            (doors, ngettext("%(count)d door to check", "%(count)d doors to check", doors)),
            (homes, ngettext("%(count)d household cannot return", "%(count)d households cannot return", homes)),
        )
        return " · ".join(label % {"count": count} for count, label in parts if count)


def load_unaccounted(situation: Situation, *, zone: Zone | None = None, limit: int = 0) -> Unaccounted:
    """Load the figures of a crisis, or of one of its orders, with at most `limit` rows."""
    in_zone = Q(zone=zone) if zone else Q()
    tally = cases_tally.count_cases(situation, in_zone)
    is_unsettled = queries.match_state(*UNSETTLED)
    if tally.in_doubt:
        is_unsettled |= queries.match_in_doubt()
    listed = queries.select_people(situation).filter(in_zone, is_unsettled)
    doors = queries.select_cases(situation).filter(in_zone, queries.IS_ADDRESS, queries.IS_OPEN)
    ranked = queries.rank(listed).select_related("situation")
    ranked = ranked.order_by(FIRST_ROWS, *ranked.query.order_by)
    return Unaccounted(
        rows=list(map(Row, ranked[:limit])),
        row_count=listed.count(),
        tally=tally,
        streets=list(doors.order_by("street").values_list("street").annotate(Count("id"))),
    )
