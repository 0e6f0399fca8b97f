"""Write what SMS say about people to their status."""

from typing import Any

from boucle.during.cases import engine
from boucle.during.cases.actions import status
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.foundation.core import clock, text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.situations.enums import PUBLIC_NATURES

# A longer text is only added to the history: it is read by a person, as a signal.
SMS_ANSWERS = {
    **dict.fromkeys(("parti", "partie", "partis", "cases", "left"), CaseStatus.LEFT),
    **dict.fromkeys(("transport",), CaseStatus.TRANSPORT),
    **dict.fromkeys(("aide", "help"), CaseStatus.HELP),
    **dict.fromkeys(("ok", "recu"), CaseStatus.WARNED),
}


def record_sms(*, number: str, message: str, is_urgent: bool, **kwargs: Any) -> None:
    """Add an SMS to the history of the cases that have its sender's number."""
    running = Case.objects.filter(situation__closed_at=None, situation__nature__in=PUBLIC_NATURES)
    found = running.filter(phones__contains=number, merged_into=None).exclude(kind=CaseKind.SITE)
    cases = [case for case in found if number in case.phones.splitlines()]
    answer = CaseStatus.HELP if is_urgent else _read_answer(message)
    status.add_updates([_build_sms_update(each, answer, message, len(cases) > 1) for each in cases])


def _read_answer(message: str) -> str:
    """A question ("Parti ?") is no news of its sender, though it may still be a call for help."""
    answer = SMS_ANSWERS.get(" ".join(text.tokenize(message)), "")
    return "" if "?" in message and answer not in engine.EMERGENCIES else answer


def _build_sms_update(case: Case, answer: str, message: str, is_shared: bool) -> StatusUpdate:
    """Good news from a shared phone may be about only one of its users. An alarm is raised for all of them."""
    update = StatusUpdate(case=case, status=answer, source=StatusSource.SMS, at=clock.now(), note=message)
    if answer == CaseStatus.WARNED and case.status != CaseStatus.TO_WARN:
        update.status = ""
    elif is_shared and answer and answer not in engine.EMERGENCIES:
        update.status = ""
        update.note = site_gettext("“%(text)s”, from a shared phone: ask whom it is about.") % {"text": message}
    return update
