"""The facilitator's next step, and the checklist before the first round."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.together.consultations import queries
from boucle.together.consultations.delphi import verdicts
from boucle.together.consultations.enums import Access, ItemType, Method, Stage
from boucle.together.consultations.ideas import queries as ideas_queries
from boucle.together.consultations.models import Consultation, Round


@dataclass(frozen=True)
class FacilitatorStep:
    """The facilitator's suggested next step. `route` is its page's URL name, or "" if there is nothing to do."""

    title: str
    text: str
    route: str = ""
    button: str = ""

    @property
    def url_name(self) -> str:
        return f"consultations:{self.route}"


@dataclass(frozen=True)
class SetupCheck:
    label: str
    is_done: bool
    route: str

    @property
    def url_name(self) -> str:
        return f"consultations:{self.route}"


def get_next_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    if consultation.stage == Stage.DECIDED:
        text = _("The decision is published. The panel page shows which emails were sent.")
        return FacilitatorStep(
            _("It is decided"), text if _can_notify_participants(consultation) else _("The decision is published.")
        )
    if consultation.stage == Stage.CLOSED:
        text = _("State what is accepted, what is not, and why. Each contributor is notified.")
        if not _can_notify_participants(consultation):
            text = _("State what is accepted, what is not, and why.")
        return FacilitatorStep(_("Decide"), text, "decision", _("Write the decision"))
    if consultation.method == Method.CONSENT:
        text = _("The proposal, its questions, its objections and its steps are on one page.")
        return FacilitatorStep(_("Lead the proposal"), text, "consent_desk", _("View the proposal"))
    if consultation.opened_at is None:
        return _get_setup_step(consultation, rounds)
    return _get_running_step(consultation, rounds)


def _can_notify_participants(consultation: Consultation) -> bool:
    """Return False if there is nobody to email, as in a public consultation without a panel."""
    return consultation.access != Access.PUBLIC or consultation.panel.exists()


def _get_setup_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    if consultation.ideas_until and (consultation.accepts_ideas or ideas_queries.select_waiting(consultation).exists()):
        text = _("Give each idea a feasibility and a cost. Opening the vote ends the call for ideas.")
        return FacilitatorStep(_("Assess the ideas"), text, "assessments", _("View the ideas"))
    if not consultation.items.exists():
        return FacilitatorStep(
            _("Write the questions"),
            _("One idea per line. You can still change it until it is asked."),
            "items",
            _("Write"),
        )
    if queries.needs_panellists(consultation):
        text = _("Two people at least. Each receives a private link by email, or a letter with a code.")
        return FacilitatorStep(_("Invite people"), text, "panel", _("Invite"))
    if not rounds:
        text = _("Choose its questions and deadline. Check the rule again: it is locked when the round opens.")
        return FacilitatorStep(_("Plan the first round"), text, "rounds", _("Plan"))
    text = _("Opening locks the rule, publishes the consultation and takes the first answers.")
    return FacilitatorStep(_("Open the first round"), text, "rounds", _("View the rounds"))


def _get_running_step(consultation: Consultation, rounds: Sequence[Round]) -> FacilitatorStep:
    number = max((round_.number for round_ in rounds if round_.opened_at), default=0)
    if consultation.stage == Stage.OPEN:
        text = _("Answers are coming in. Send reminders, enter the paper ballots, then close the round.")
        if not _can_notify_participants(consultation):
            text = _("Answers are coming in. Enter the paper ballots, then close the round.")
        return FacilitatorStep(_("Round %(number)s is open") % {"number": number}, text, "rounds", _("View the rounds"))
    stop_reason = verdicts.get_stop_reason(consultation)
    if stop_reason:
        text = _("%(why)s Closing shows the results to everybody.") % {"why": stop_reason}
        return FacilitatorStep(_("Close the consultation"), text, "close", _("Close and show the results"))
    if any(round_.opened_at is None for round_ in rounds):
        text = _("It is planned: read it over, then open it.")
        return FacilitatorStep(
            _("Open round %(number)s") % {"number": number + 1}, text, "rounds", _("View the rounds")
        )
    if _needs_coding(consultation, rounds):
        text = _("Participants gave free-text answers. Turn them into proposals for the next round.")
        return FacilitatorStep(_("Read the open answers"), text, "coding", _("View the answers"))
    if consultation.method == Method.DELPHI:
        text = _("Read the results so far, ask again what is not settled, or close the consultation.")
        return FacilitatorStep(
            _("Prepare round %(number)s, or close") % {"number": number + 1}, text, "rounds", _("View the rounds")
        )
    return FacilitatorStep(
        _("Close the consultation"),
        _("The round has ended. Closing shows the results to everybody."),
        "close",
        _("Close and show the results"),
    )


def _needs_coding(consultation: Consultation, rounds: Sequence[Round]) -> bool:
    last = max(
        (round_ for round_ in rounds if round_.closed_at),
        key=lambda round_: round_.number,
        default=None,
    )
    if consultation.method != Method.DELPHI or last is None or list_items_for_next_round(consultation, rounds):
        return False
    return last.asked.filter(item__type=ItemType.OPEN, item__is_withdrawn=False).exists()


def list_setup_checks(consultation: Consultation, rounds: Sequence[Round]) -> list[SetupCheck]:
    checks: list[SetupCheck] = []
    if consultation.method != Method.CONSENT:
        count = consultation.items.count()
        label = ngettext("%(count)s question to ask", "%(count)s questions to ask", count) % {"count": count}
        checks.append(SetupCheck(label, count > 0, "items"))
    checks.append(SetupCheck(_("a decision rule, locked by the first round"), bool(consultation.rule), "rule"))
    if consultation.access == Access.PANEL:
        count = consultation.panel.filter(left_on=None).count()
        label = ngettext("%(count)s person invited", "%(count)s people invited", count) % {"count": count}
        checks.append(SetupCheck(label, count >= queries.MIN_PANEL_SIZE, "panel"))
    if consultation.method != Method.CONSENT:
        checks.append(SetupCheck(_("a first round, with its end date"), bool(rounds), "rounds"))
    return checks


def list_items_for_next_round(consultation: Consultation, rounds: Sequence[Round]) -> list[Any]:
    items = consultation.items.filter(is_withdrawn=False)
    if any(round_.opened_at for round_ in rounds):
        items = items.filter(verdict="", settled_in=None).exclude(
            type=ItemType.OPEN, asked__round__opened_at__isnull=False
        )
    return list(items.order_by("number"))
