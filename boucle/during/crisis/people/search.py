"""Find the messages, notes and requests whose words name somebody."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from django.urls import reverse

from boucle.during.cases import queries
from boucle.during.cases.engine.matching import Query
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.models import Message, Stay
from boucle.during.crisis.signals.actions.ingest import DIRECT_ORIGINS
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.person_names import Name
from boucle.foundation.situations.models import Situation

MAX_MENTIONS = 20


class Mention(NamedTuple):
    at: datetime
    words: str
    url: str
    case: Case | None = None  # whose history holds the words, for the access log


def search_mentions(situation: Situation, typed: str, user: User, shown: Sequence[Case]) -> list[Mention]:
    """Return those with most of the name first, then the latest. Notes of the `shown` cases are left out."""
    wanted = Query(typed)
    crises = [situation, *queries.select_overlapping(situation)]
    operated = [
        each for each in crises if rules.can(user, Right.OPERATE, territory_id=each.territory_id, theme_id=None)
    ]
    found = [*_iter_messages([situation, *operated], wanted), *_iter_requests(operated, wanted)]
    if situation in operated:
        found += [each for each in _iter_notes(situation, wanted) if each.case not in shown]
    found.sort(key=lambda each: (len(Name(each.words).spellings.intersection(wanted.words)), each.at), reverse=True)
    return found[:MAX_MENTIONS]


def _iter_messages(crises: list[Situation], wanted: Query) -> Iterator[Mention]:
    messages = Message.objects.filter(room__situation__in=crises, origin__in=DIRECT_ORIGINS).order_by()
    columns = ("said_at", "text", "room", "signal", "name", "contact__name", "contact__phone")
    for at, words, room, signal, *sender in messages.values_list(*columns):
        if wanted.is_named_in("\n".join(filter(None, [words, *sender]))):
            yield Mention(at, words, reverse("crisis:signal", args=[room, signal]))


def _iter_requests(crises: list[Situation], wanted: Query) -> Iterator[Mention]:
    needs = Need.objects.filter(contribution__situation__in=crises).order_by()
    columns = [f"contribution__{name}" for name in ("created_at", "text", "reference", "contacts__name")]
    for at, words, reference, name in needs.values_list(*columns):
        if wanted.is_named_in(f"{words} {name or ''}"):
            yield Mention(at, words, reverse("mutual_aid:dispatch", args=[reference]))


def _iter_notes(situation: Situation, wanted: Query) -> Iterator[Mention]:
    known = queries.select_known(situation).values("pk")
    notes = StatusUpdate.objects.filter(case__in=known).exclude(note="").values_list("at", "note", "case")
    needs = Stay.objects.filter(case__in=known).exclude(needs="").values_list("arrived_at", "needs", "case")
    found = [row for row in (*notes, *needs) if wanted.is_named_in(row[1])]
    rows = Case.objects.select_related("merged_into").in_bulk([pk for _at, _words, pk in found])
    for at, words, pk in found:
        case = rows[pk].merged_into or rows[pk]
        yield Mention(at, words, reverse("crisis:party", args=[situation.pk, case.pk]), case)
