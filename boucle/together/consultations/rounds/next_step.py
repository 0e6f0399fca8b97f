"""What a facilitator has to do next: one clear step, and what is ready before the first round."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.together.consultations.delphi import verdicts as delphi_verdicts
from boucle.together.consultations.enums import Access, ItemType, Method, Stage
from boucle.together.consultations.models import Consultation, Round

LEAST_PANEL = 2


@dataclass(frozen=True)
class FacilitatorStep:
    """`route`: of the page where it is done, empty when there is nothing to do."""

    title: str
    text: str
    route: str = ""
    button: str = ""

    @property
    def url_name(self) -> str:
        return f"consultations:{self.route}"


@dataclass(frozen=True)
class ReadyPoint:
    """One line of the preparation."""

    label: str
    is_done: bool
    route: str

    @property
    def url_name(self) -> str:
        return f"consultations:{self.route}"


def find_facilitator_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    if consultation.stage == Stage.DECIDED:
        sentence = _("The decision is published. The panel page shows which emails were sent.")
        return FacilitatorStep(
            _("It is decided"), sentence if can_be_told(consultation) else _("The decision is published.")
        )
    if consultation.stage == Stage.CLOSED:
        said = _("Say what is kept, what is not, and why. Each contributor is told.")
        if not can_be_told(consultation):
            said = _("Say what is kept, what is not, and why.")
        return FacilitatorStep(_("Decide"), said, "decision", _("Write the decision"))
    if consultation.method == Method.CONSENT:
        return find_consent_step(consultation)
    if consultation.opened_at is None:
        return find_preparing_step(consultation, rounds)
    return find_running_step(consultation, rounds)


def can_be_told(consultation: Consultation) -> bool:
    """Who comes by themselves leaves no address."""
    return consultation.access != Access.PUBLIC or consultation.panel.exists()


def find_consent_step(consultation: Consultation) -> FacilitatorStep:
    sentence = _("The proposal, its questions, its objections and its steps are on one page.")
    return FacilitatorStep(_("Lead the proposal"), sentence, "consent_desk", _("To the proposal"))


def find_preparing_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    if not consultation.items.exists():
        return FacilitatorStep(
            _("Write what is asked"),
            _("One idea per line. You can still change it until it is asked."),
            "items",
            _("Write"),
        )
    if needs_people(consultation):
        sentence = _("Two people at least. Each receives a private link by mail, or a letter with a code.")
        return FacilitatorStep(_("Invite people"), sentence, "panel", _("Invite"))
    if not rounds:
        sentence = _("Choose what it asks and until when. Read the rule once more: it is locked when the round opens.")
        return FacilitatorStep(_("Plan the first round"), sentence, "rounds", _("Plan"))
    sentence = _("Opening locks the rule, publishes the consultation and takes the first answers.")
    return FacilitatorStep(_("Open the first round"), sentence, "rounds", _("To the rounds"))


def needs_people(consultation: Consultation) -> bool:
    return consultation.access == Access.PANEL and consultation.panel.filter(left_on=None).count() < LEAST_PANEL


def find_running_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    number = max(
        (consultation_round.number for consultation_round in rounds if consultation_round.opened_at), default=0
    )
    if consultation.stage == Stage.OPEN:
        sentence = _("Answers come in. Remind those who are late, type the sheets of paper, then close the round.")
        if not can_be_told(consultation):
            sentence = _("Answers come in. Type the sheets of paper, then close the round.")
        return FacilitatorStep(
            _("Round %(number)s is open") % {"number": number}, sentence, "rounds", _("To the rounds")
        )
    why = delphi_verdicts.explain_stop(consultation)
    if why:
        sentence = _("%(why)s Closing shows the results to everybody.") % {"why": why}
        return FacilitatorStep(_("Close the consultation"), sentence, "close", _("Close and show the results"))
    if any(consultation_round.opened_at is None for consultation_round in rounds):
        sentence = _("It is planned: read it over, then open it.")
        return FacilitatorStep(
            _("Open round %(number)s") % {"number": number + 1}, sentence, "rounds", _("To the rounds")
        )
    if has_open_answers(consultation, rounds):
        sentence = _("People answered in their own words. Make proposals out of them: the next round asks these.")
        return FacilitatorStep(_("Read the open answers"), sentence, "coding", _("To the answers"))
    if consultation.method == Method.DELPHI:
        sentence = _("Read the results so far, ask again what is not settled, or close the consultation.")
        return FacilitatorStep(
            _("Prepare round %(number)s, or close") % {"number": number + 1}, sentence, "rounds", _("To the rounds")
        )
    return FacilitatorStep(
        _("Close the consultation"),
        _("The round has ended. Closing shows the results to everybody."),
        "close",
        _("Close and show the results"),
    )


def has_open_answers(consultation: Consultation, rounds: Sequence[Round]) -> bool:
    """Whether there is nothing to ask next but what the open answers of the last round will give."""
    last = max(
        (consultation_round for consultation_round in rounds if consultation_round.closed_at),
        key=lambda consultation_round: consultation_round.number,
        default=None,
    )
    if consultation.method != Method.DELPHI or last is None or list_proposed_items(consultation, rounds):
        return False
    return last.asked.filter(item__type=ItemType.OPEN, item__is_withdrawn=False).exists()


def list_ready_points(consultation: Consultation, rounds: Sequence[Round]) -> list[ReadyPoint]:
    """What must be there before the first round; a consent process has its own page for that."""
    points: list[ReadyPoint] = []
    if consultation.method != Method.CONSENT:
        count = consultation.items.count()
        label = ngettext("%(count)s thing to ask", "%(count)s things to ask", count) % {"count": count}
        points.append(ReadyPoint(label, count > 0, "items"))
    points.append(ReadyPoint(_("a rule of decision, locked by the first round"), bool(consultation.rule), "rule"))
    if consultation.access == Access.PANEL:
        count = consultation.panel.filter(left_on=None).count()
        label = ngettext("%(count)s person invited", "%(count)s people invited", count) % {"count": count}
        points.append(ReadyPoint(label, count >= LEAST_PANEL, "panel"))
    if consultation.method != Method.CONSENT:
        points.append(ReadyPoint(_("a first round, with its end"), bool(rounds), "rounds"))
    return points


def list_proposed_items(consultation: Consultation, rounds: Sequence[Round]) -> list[Any]:
    """What the next round asks by default: in a Delphi, no open question a second time, and nothing that is settled."""
    items = consultation.items.filter(is_withdrawn=False)
    if any(consultation_round.opened_at for consultation_round in rounds):
        items = items.filter(verdict="", settled_in=None).exclude(
            type=ItemType.OPEN, asked__round__opened_at__isnull=False
        )
    return list(items.order_by("number"))
