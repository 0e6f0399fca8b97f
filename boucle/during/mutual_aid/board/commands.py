"""Handle the buttons that a dispatcher presses on the staff page of a need (a request for help)."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.actions import mentions
from boucle.during.cases.actions import reports as cases_reports
from boucle.during.cases.forms import bind_outcomes
from boucle.during.cases.models import Case
from boucle.during.mutual_aid.actions import claim_need, lock_need, lower_urgency
from boucle.during.mutual_aid.board import forms
from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, NOT_SENSITIVE, Stage
from boucle.during.mutual_aid.matching import candidates
from boucle.during.mutual_aid.matching.actions import notes, notifications, reports, workflow
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.needs.forms import SensitivitiesForm
from boucle.during.mutual_aid.policy.queries import get_required_trust, get_safe_trust, list_sensitivities
from boucle.during.mutual_aid.volunteers.actions import set_trust
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.form_pages import clean_or_refuse
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError

# These commands only record a fact. They do not show that the dispatcher has read the request.
NON_ACKNOWLEDGING_COMMANDS = ("called", "unanswered", "report", "write", "read", "disown")


@dataclass
class Command:
    request: HttpRequest
    data: dict[str, Any]  # cleaned by `NeedCommandForm`
    need: Need
    user: User

    @cached_property
    def offer(self) -> Offer:
        offer = Offer.objects.filter(pk=self.data["offer"]).first()
        if offer is None:
            raise NotAllowedError(_("This offer was taken back: choose another one."))
        return offer

    @cached_property
    def match(self) -> Match:
        """The match that the page showed, which may no longer be the need's current match."""
        pk = self.data["match"]
        match = (self.need.matches.filter(pk=pk) if pk else self.need.matches.active()).first()
        if match is None:
            raise NotAllowedError(_("Nobody is asked at the moment."))
        return match

    @property
    def is_helper(self) -> bool:
        return bool(self.data["side"] == "helper")


def run_command(command: Command, *, seen: str) -> None:
    """Run a dispatcher's command on a need.

    Most commands also record that the need was read, and make the user its owner if it has none.

    `seen` is the length of the need's `danger_text` when the page was loaded. If an urgent need's text has changed
    since, NotAllowedError is raised so that the dispatcher reads the new text first.
    """
    name = command.data["do"]
    # A command with a `notification` comes from the callback list. That page does not show the request, so the command
    # does not acknowledge the need.
    if name in NON_ACKNOWLEDGING_COMMANDS or command.data["notification"]:
        COMMANDS[name](command)
        if name not in NON_ACKNOWLEDGING_COMMANDS:
            _record_call(command, is_reached=True)
        return
    with transaction.atomic():
        need = command.need = lock_need(command.need)
        if need.is_urgent and seen and seen != str(len(need.danger_text)):
            raise NotAllowedError(_("Nothing was saved: new information has arrived. Read it first."))
        COMMANDS[name](command)
        claim_need(need=need, user=need.owner or command.user)


def _answer_match(command: Command, *, agrees: bool) -> None:
    workflow.answer_match(match=command.match, is_helper=command.is_helper, agrees=agrees)


def _record_outcome(command: Command, *, happened: bool) -> None:
    workflow.record_outcome(match=command.match, is_helper=command.is_helper, happened=happened)


def _close_need(command: Command, stage: Stage) -> None:
    workflow.close_need(
        command.need, stage, service=command.data["service"], outcome=command.data["outcome"], user=command.user
    )
    for form in bind_outcomes(command.request.POST, cases_queries.select_roots(_select_own_row(command))):
        if report := form.build_report(user=command.user):
            cases_reports.record(case=form.case, report=report)


def _lower_urgency(command: Command) -> None:
    lower_urgency(need=command.need, user=command.user)
    mentions.lift_alarm(rows=Case.objects.filter(pk=command.need.case_id or 0))


def _disown_case(command: Command) -> None:
    for row in _select_own_row(command).filter(mentions.IS_MENTION):
        mentions.disown(row=row)


def _select_own_row(command: Command) -> QuerySet[Case]:
    """A referent for one theme handles its requests, but has no access to the list of people."""
    territory_id = command.need.contribution.territory_id
    if not accounts_rules.can(command.user, Right.OPERATE, territory_id=territory_id, theme_id=None):
        return Case.objects.none()
    return Case.objects.filter(pk=command.need.case_id or 0)


def _decide_reports(command: Command, *, keeps_apart: bool) -> None:
    for match in (
        [command.match] if command.data["match"] is not None else command.need.matches.filter(is_reported=True)
    ):
        reports.decide_report(match=match, keeps_apart=keeps_apart, user=command.user)


def _cancel_match(command: Command) -> None:
    match = workflow.lock_match(command.match)
    if match.status in ACTIVE_STATUSES:
        workflow.end_match(match, _("cancelled by a dispatcher"))


def _record_call(command: Command, *, is_reached: bool) -> None:
    notifications.record_call(
        need=command.need,
        ids=[parse_int(each, 0) for each in command.data["notification"]],
        user=command.user,
        is_reached=is_reached,
        attempts_seen=command.data["attempts"],
    )


def _change_deadline(command: Command) -> None:
    data = clean_or_refuse(forms.DeadlineForm(command.request.POST))
    needs_actions.change_deadline(need=command.need, day=data["due_on"], time_of_day=data["due_time"])


def _check_revision(command: Command) -> None:
    if command.data["revision"] != command.need.contribution.number:
        raise NotAllowedError(_("Nothing was saved: new information has arrived. Read it first."))


def _propose_match(command: Command) -> None:
    """Propose the chosen volunteer for the need.

    A need that no dispatcher has reviewed may be more sensitive than it seems. So the dispatcher must first confirm
    what the request involves, unless the volunteer's verification level is high enough for any request.
    """
    offer = command.offer
    if get_required_trust(command.need) <= offer.trust < get_safe_trust(command.need):
        if not command.data["confirms_categories"]:
            raise workflow.ProposalFormError(
                _("Nothing was sent. This volunteer is not fully verified: confirm what the request involves first.")
            )
        _check_revision(command)
        sensitivities: list[str] = [*list_sensitivities(command.need)] or [NOT_SENSITIVE]
        needs_actions.review_sensitivities(need=command.need, sensitivities=sensitivities, user=command.user)
    workflow.propose_match(need=command.need, offer=offer, user=command.user, summary=command.data["summary"])


def _review_sensitivities(command: Command) -> None:
    form = SensitivitiesForm(command.request.POST)
    _check_revision(command)
    if not form.is_valid() or not form.cleaned_data["cares"]:
        raise NotAllowedError(_("Tick what the help involves, or “none of these”."))
    needs_actions.review_sensitivities(need=command.need, sensitivities=form.cleaned_data["cares"], user=command.user)


def _set_volunteer_trust(command: Command) -> None:
    """Set the verification level of a volunteer listed on this need's page, who may live outside the territory."""
    offer = command.offer
    if offer not in [candidate.offer for candidate in candidates.list_unverified_candidates(command.need)]:
        raise NotAllowedError(_("This offer was taken back: choose another one."))
    set_trust(offer=offer, user=command.user, trust=clean_or_refuse(forms.TrustForm(command.request.POST))["trust"])


COMMANDS: dict[str, Callable[[Command], object]] = {
    "claim": lambda command: claim_need(need=command.need, user=command.user),
    "lower": _lower_urgency,
    "disown": _disown_case,
    "cares": _review_sensitivities,
    "deadline": _change_deadline,
    "propose": _propose_match,
    "yes": lambda command: _answer_match(command, agrees=True),
    "no": lambda command: _answer_match(command, agrees=False),
    "happened": lambda command: _record_outcome(command, happened=True),
    "missed": lambda command: _record_outcome(command, happened=False),
    "write": lambda command: notes.send_note(
        match=command.match, is_helper=command.is_helper, text=command.data["text"], is_by_staff=True
    ),
    "read": lambda command: notes.mark_notes_read(need=command.need, last_id=command.data["last_note"] or 0),
    "report": lambda command: reports.report_match(
        match=command.match, is_helper=command.is_helper, text=command.data["text"]
    ),
    "cancel": _cancel_match,
    "called": lambda command: _record_call(command, is_reached=True),
    "unanswered": lambda command: _record_call(command, is_reached=False),
    "met": lambda command: _close_need(command, Stage.MET),
    "refer": lambda command: _close_need(command, Stage.REFERRED),
    "unmet": lambda command: _close_need(command, Stage.UNMET),
    "reopen": lambda command: workflow.reopen_need(need=command.need),
    "apart": lambda command: _decide_reports(command, keeps_apart=True),
    "fine": lambda command: _decide_reports(command, keeps_apart=False),
    "trust": _set_volunteer_trust,
}
