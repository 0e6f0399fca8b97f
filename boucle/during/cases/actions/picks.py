"""Apply the choice that somebody made among the cases that matched what they typed."""

from dataclasses import dataclass
from datetime import datetime

from boucle.during.cases.actions import links
from boucle.during.cases.models import Case


@dataclass(frozen=True, kw_only=True)
class Pick:
    case_id: int | None = None
    seen_at: datetime | None = None  # the date of the status that was shown for it
    refused_ids: frozenset[int] = frozenset()  # the cases shown to whoever chose "somebody else"


def drop_answered_questions(case: Case, pick: Pick) -> None:
    """Do not ask again about the lookalikes that were shown and refused. One that was not shown is still asked."""
    for _lookalike in pick.refused_ids:
        case.refresh_from_db()
        if case.similar_to is None or case.similar_to_id not in pick.refused_ids:
            return
        links.separate(case=case, other=case.similar_to)
