"""The one action of the crisis form. The answer to "What is happening?" decides where it goes."""

from dataclasses import dataclass
from typing import Any, Protocol

from boucle.during.cases.models import Case
from boucle.during.crisis.models import Message
from boucle.during.crisis.people.answers import Answers, What
from boucle.during.mutual_aid.needs.actions import submit_need
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.actions.contact import HomeDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation


@dataclass(frozen=True)
class Saved:
    case: Case | None = None
    message: Message | None = None
    proposal: ProposalResult | None = None  # a request or a report, with its author's private link
    has_room: bool = True


class Desk(Protocol):
    """Saves for one kind of author. A resident's answers are compared later, and a member's at once."""

    def save_case(self, answers: Answers) -> Saved: ...

    def save_request(self, answers: Answers) -> Saved: ...

    def save_message(self, answers: Answers) -> Saved: ...


def take_answers(*, answers: Answers, desk: Desk) -> Saved:
    if answers.is_only_a_case:
        return desk.save_case(answers)
    if answers.what == What.NEED:
        return desk.save_request(answers)
    return desk.save_message(answers)


def submit_request(answers: Answers, situation: Situation | None, **options: Any) -> ProposalResult:
    """Hand the answers to mutual aid. `options` are those of `submit_need`."""
    words = answers.write_message()
    people = {"is_own": bool(answers.is_own), "size": answers.size}
    contact = HomeDetails(
        name=fit(Contact, "name", answers.name),
        email=answers.email,
        phone=answers.phone,
        street=answers.location.words,
        location=answers.location._replace(pin=None),
    )
    options.setdefault("alarm", words if answers.is_alarming else "")
    return submit_need(
        is_declared=answers.what in (What.DANGER, What.MISSING),
        territory=answers.place,
        situation=None if situation is None or situation.is_closed else situation,
        content=answers.errand | people | {"text": words, "territory": answers.place.code},
        contact=contact,
        form_key=answers.key,
        is_graded=True,
        **options,
    )
