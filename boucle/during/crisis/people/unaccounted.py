"""Who is not accounted for, and which doors were not visited: what a return, a handover and a closing lead with."""

from dataclasses import dataclass

from django.db.models import Case as Switch
from django.db.models import Count, Q, When
from django.utils.translation import gettext, ngettext

from boucle.during.cases import engine, queries
from boucle.during.cases.enums import CaseKind
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people.display import Row
from boucle.foundation.situations.models import Situation

IS_PLAIN_DOOR = queries.IS_ADDRESS & ~Q(status__in=engine.GRAVE)
# A site stands for many people, so it must not fall off the end of a short list.
FIRST_ROWS = Switch(When(queries.IN_EMERGENCY, then=0), When(kind=CaseKind.SITE, then=1), default=2)


@dataclass(frozen=True)
class Unaccounted:
    rows: list[Row]  # the gravest of the people, households and sites
    row_count: int
    people: int  # by head, as on the overview
    streets: list[tuple[str, int]]  # with their number of doors
    displaced: int  # households and homes
    is_at_least: bool = False  # of `people`

    def __bool__(self) -> bool:
        return bool(self.row_count or self.streets or self.displaced)

    @property
    def doors(self) -> int:
        return sum(count for _street, count in self.streets)

    @property
    def hidden_count(self) -> int:
        return self.row_count - len(self.rows)

    @property
    def summary(self) -> str:
        """One line without a name, for the log."""
        people = self.people
        doors = self.doors
        homes = self.displaced
        parts = (
            (people, ngettext("%(count)d person not accounted for", "%(count)d people not accounted for", people)),
            (doors, ngettext("%(count)d door to check", "%(count)d doors to check", doors)),
            (homes, ngettext("%(count)d household cannot return", "%(count)d households cannot return", homes)),
        )
        line = " · ".join(label % {"count": count} for count, label in parts if count)
        return f"{gettext('at least')} {line}" if self.is_at_least else line


def load_unaccounted(situation: Situation, *, zone: Zone | None = None, limit: int = 0) -> Unaccounted:
    """Load the figures of a crisis, or of one of its orders, with at most `limit` rows."""
    in_zone = Q(zone=zone) if zone else Q()
    cases = queries.select_open(situation).filter(in_zone)
    listed = cases.exclude(IS_PLAIN_DOOR)
    groups = list(listed.order_by().values_list("headcount", "current", "counts", "instruction", "is_at_least"))
    doors = cases.filter(queries.IS_ADDRESS).order_by("street").values_list("street").annotate(Count("id"))
    ranked = queries.rank(listed).select_related("situation")
    ranked = ranked.order_by(FIRST_ROWS, *ranked.query.order_by)
    return Unaccounted(
        rows=list(map(Row, ranked[:limit])),
        row_count=len(groups),
        people=sum(_count_open(*group[:-1]) for group in groups),
        is_at_least=any(group[-1] for group in groups),
        streets=list(doors),
        displaced=queries.select_cases(situation).filter(in_zone, is_displaced=True).count(),
    )


def _count_open(headcount: int, status: str, counts: dict[str, int] | None, instruction: str) -> int:
    shares = engine.split_site(headcount, status, counts)
    return sum(count for each, count in shares.items() if queries.is_open(each, instruction))
