"""The machine as one more caller of the list of people. It rings each household once for each thing to tell."""

from collections.abc import Iterator, Sequence
from itertools import chain, zip_longest
from typing import Any

from django.db.models import Count, Max, Q
from django.utils.translation import gettext as _

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.actions import reports
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseState, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import spoken
from boucle.during.crisis.models import AlertCall, PublicAlert, Room, Shelter, Zone
from boucle.during.crisis.people import channels, queries
from boucle.during.crisis.people.actions import room as room_actions
from boucle.foundation.core import clock, phones
from boucle.foundation.situations.models import Situation
from boucle.foundation.voice import numbers, speech
from boucle.foundation.voice.enums import NO, Purpose
from boucle.foundation.voice.models import Call
from boucle.foundation.voice.registry import Caller, Draft

MAX_CHECKED = 1000
_checked: dict[Any, tuple[Any, ...]] = {}  # by a call's uid: the version under which its text was last found true


def list_due(limit: int) -> Iterator[Draft]:
    """Each real crisis gets lines in turn. An exercise calls no resident."""
    rooms = Room.objects.filter(situation__in=Situation.objects.running().public()).select_related("situation")
    by_room = [list(queries.select_to_ring(room)[:limit]) for room in rooms]
    return map(_build_draft, filter(None, chain(*zip_longest(*by_room))))


def list_outdated(calls: Sequence[Call]) -> list[Call]:
    """Writing a text takes many queries, so it is written again only once an order, an alert or a shelter changes."""
    version = _read_version()
    unsure = [each for each in calls if _checked.get(each.uid) != version]
    outdated = [each for each in unsure if not _is_still_true(each)]
    if len(_checked) > MAX_CHECKED:
        _checked.clear()
    _checked.update({each.uid: version for each in calls if each not in outdated})
    return outdated


def record_key(call: Call) -> None:
    """Key 1 says that they have heard, as of the time of the text. It makes nobody safe who must leave."""
    row = Case.objects.filter(pk=call.reference).first()
    if row is None:
        return
    room_actions.lock_list(situation=row.situation)
    case = Case.objects.get(pk=row.continued_as_id or row.root_id)
    passed_on = AlertCall.objects.filter(cases_queries.match_group(case, "case__"), due_since__lte=call.created_at)
    if call.purpose == Purpose.INSTRUCTION:
        passed_on.update(due_since=None)
    reports.record(case=row, report=_build_report(case, call))


def _build_report(case: Case, call: Call) -> Report:
    if call.key == NO:
        return Report(source=StatusSource.VOICE, status=CaseStatus.HELP, details=_("Key 2: they need help."))
    is_welfare = call.purpose == Purpose.WELFARE
    status = CaseStatus.WELL if is_welfare else CaseStatus.WARNED
    return Report(
        source=StatusSource.VOICE,
        status=status if case.state == CaseState.TO_CONFIRM else "",
        at=call.created_at,
        details=_("Key 1: they are well.") if is_welfare else _("Key 1: they have heard."),
        is_notified=True if case.is_lifted and not is_welfare else None,
    )


def _build_draft(case: Case) -> Draft:
    purpose, language, text = _write(case)
    attempts = Call.objects.filter(purpose__in=queries.RESIDENTS_PURPOSES, reference=case.pk).aggregate(last=Max("pk"))
    return Draft(
        dedupe=f"case:{case.pk}:{attempts['last'] or 0}",
        purpose=purpose,
        reference=case.pk,
        territory=case.territory,
        number=_choose_number(case),
        language=language,
        text=text,
    )


def _write(case: Case) -> tuple[Purpose, str, str]:
    """Return the purpose, the language and the text. There is no text if only a person should make this call."""
    words = channels.describe_spoken(case)
    place, language = case.territory.name, words.language
    if words.sentences:
        return Purpose.INSTRUCTION, language, spoken.frame_instruction(place, words.sentences, language)
    may_ask = case.situation.room.has_automatic_rounds and not words.needs_person
    return Purpose.WELFARE, language, spoken.frame_welfare(place, language) if may_ask else ""


def _choose_number(case: Case) -> str:
    """A landline comes first, since no SMS reaches it. People try the other numbers."""
    allowed = [each for each in case.phones.splitlines() if numbers.may_ring(each, case.territory)]
    return min(allowed, key=phones.is_mobile, default="")


def _is_still_true(call: Call) -> bool:
    row = Case.objects.filter(pk=call.reference, situation__closed_at=None).first()
    return row is not None and speech.prepare(_write(row.merged_into or row)[2]) == call.text


def _read_version() -> tuple[Any, ...]:
    now = clock.now()
    is_open = Q(room__situation__closed_at=None)
    alerts = PublicAlert.objects.filter(is_open).aggregate(
        sent=Count("sent_at"), expired=Count("pk", filter=Q(expires_at__lte=now))
    )
    zones = Zone.objects.filter(is_open).aggregate(all=Count("pk"), ended=Count("ended_at"))
    return (*alerts.values(), *zones.values(), *Shelter.objects.filter(is_open).values_list("pk", "closed_at"))


INSTRUCTIONS = Caller(list_due=list_due, list_outdated=list_outdated, record_key=record_key)
WELFARE = Caller(list_outdated=list_outdated, record_key=record_key)  # `INSTRUCTIONS` lists these calls too
