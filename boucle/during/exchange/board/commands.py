"""Handle the buttons that a dispatcher presses on the staff page of a need (a request for help)."""

from collections.abc import Callable

from django import forms
from django.db import transaction
from django.http import QueryDict
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import claim_need, lock_need, lower_urgency
from boucle.during.exchange.enums import ACTIVE_STATUSES, NOT_SENSITIVE, Stage, TrustLevel
from boucle.during.exchange.matching import candidates
from boucle.during.exchange.matching.actions import notes, notifications, reports, workflow
from boucle.during.exchange.models import Match, Need, Offer
from boucle.during.exchange.needs import actions as needs_actions
from boucle.during.exchange.needs.forms import SensitivitiesForm
from boucle.during.exchange.policy.queries import get_required_trust, get_safe_trust, list_sensitivities
from boucle.during.exchange.volunteers.actions import set_trust
from boucle.foundation.accounts.models import User
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError

# These commands only record a fact. They do not show that the dispatcher has read the request.
NON_ACKNOWLEDGING_COMMANDS = ("called", "unanswered", "report", "write", "read")


class DeadlineForm(forms.Form):
    due_on = forms.DateField()
    due_time = forms.TimeField(required=False)


def run_command(name: str, data: QueryDict, need: Need, user: User, *, seen: str) -> None:
    """Run a dispatcher's command on a need.

    Most commands also record that the need was read, and make the user its owner if it has none.

    `seen` is the length of the need's `danger_text` when the page was loaded. If an urgent need's text has changed
    since, NotAllowedError is raised so that the dispatcher reads the new text first.
    """
    # A command with a `notification` comes from the callback list. That page does not show the request, so the command
    # does not acknowledge the need.
    if name in NON_ACKNOWLEDGING_COMMANDS or "notification" in data:
        COMMANDS[name](data, need, user)
        if name not in NON_ACKNOWLEDGING_COMMANDS:
            _record_call(data, need, user, is_reached=True)
        return
    with transaction.atomic():
        need = lock_need(need)
        if need.is_urgent and seen and seen != str(len(need.danger_text)):
            raise NotAllowedError(_("Nothing was saved: new information has arrived. Read it first."))
        COMMANDS[name](data, need, user)
        claim_need(need=need, user=need.owner or user)


def parse_trust(data: QueryDict) -> TrustLevel:
    if data.get("trust", "") not in map(str, TrustLevel.values):
        raise NotAllowedError(_("Choose a verification level."))
    return TrustLevel(int(str(data["trust"])))


def _get_offer(data: QueryDict) -> Offer:
    offer = Offer.objects.filter(pk=parse_int(data.get("offer"), 0)).first()
    if offer is None:
        raise NotAllowedError(_("This offer was taken back: choose another one."))
    return offer


def _get_match(data: QueryDict, need: Need) -> Match:
    """Return the match that the page showed, which may no longer be the need's current match."""
    pk = parse_int(data.get("match"), 0)
    match = (need.matches.filter(pk=pk) if pk else need.matches.active()).first()
    if match is None:
        raise NotAllowedError(_("Nobody is asked at the moment."))
    return match


def _is_helper(data: QueryDict) -> bool:
    return data.get("side") == "helper"


def _answer_match(data: QueryDict, need: Need, *, agrees: bool) -> None:
    workflow.answer_match(match=_get_match(data, need), is_helper=_is_helper(data), agrees=agrees)


def _record_outcome(data: QueryDict, need: Need, *, happened: bool) -> None:
    workflow.record_outcome(match=_get_match(data, need), is_helper=_is_helper(data), happened=happened)


def _close_need(data: QueryDict, need: Need, user: User, stage: Stage) -> None:
    workflow.close_need(need, stage, service=data.get("service", ""), outcome=data.get("outcome", ""), user=user)


def _decide_reports(data: QueryDict, need: Need, user: User, *, keeps_apart: bool) -> None:
    for match in [_get_match(data, need)] if "match" in data else need.matches.filter(is_reported=True):
        reports.decide_report(match=match, keeps_apart=keeps_apart, user=user)


def _cancel_match(data: QueryDict, need: Need, user: User) -> None:
    match = workflow.lock_match(_get_match(data, need))
    if match.standing in ACTIVE_STATUSES:
        workflow.end_match(match, _("cancelled by a dispatcher"))


def _record_call(data: QueryDict, need: Need, user: User, *, is_reached: bool) -> None:
    notifications.record_call(
        need=need,
        ids=[parse_int(each, 0) for each in data.getlist("notification")],
        user=user,
        is_reached=is_reached,
        attempts_seen=parse_int(data.get("attempts"), 0) if "attempts" in data else None,
    )


def _change_deadline(data: QueryDict, need: Need, user: User) -> None:
    form = DeadlineForm(data)
    if not form.is_valid():
        raise NotAllowedError(_("Enter a date, such as 28/11/2026."))
    needs_actions.change_deadline(need=need, day=form.cleaned_data["due_on"], time_of_day=form.cleaned_data["due_time"])


def _check_revision(data: QueryDict, need: Need) -> None:
    if parse_int(data.get("revision"), 0) != need.contribution.number:
        raise NotAllowedError(_("Nothing was saved: new information has arrived. Read it first."))


def _propose_match(data: QueryDict, need: Need, user: User) -> None:
    """Propose the chosen volunteer for the need.

    A need that no dispatcher has reviewed may be more sensitive than it seems. So the dispatcher must first confirm
    what the request involves, unless the volunteer's verification level is high enough for any request.
    """
    offer = _get_offer(data)
    if get_required_trust(need) <= offer.trust < get_safe_trust(need):
        if not data.get("confirms_categories"):
            raise workflow.ProposalFormError(
                _("Nothing was sent. This volunteer is not fully verified: confirm what the request involves first.")
            )
        _check_revision(data, need)
        cares: list[str] = [*list_sensitivities(need)] or [NOT_SENSITIVE]
        needs_actions.review_sensitivities(need=need, cares=cares, user=user)
    workflow.propose_match(need=need, offer=offer, user=user, summary=data.get("summary", ""))


def _review_sensitivities(data: QueryDict, need: Need, user: User) -> None:
    form = SensitivitiesForm(data)
    _check_revision(data, need)
    if not form.is_valid() or not form.cleaned_data["cares"]:
        raise NotAllowedError(_("Tick what the help involves, or “none of these”."))
    needs_actions.review_sensitivities(need=need, cares=form.cleaned_data["cares"], user=user)


def _set_volunteer_trust(data: QueryDict, need: Need, user: User) -> None:
    """Set the verification level of a volunteer listed on this need's page, who may live outside the territory."""
    offer = _get_offer(data)
    if offer not in [candidate.offer for candidate in candidates.list_unverified_candidates(need)]:
        raise NotAllowedError(_("This offer was taken back: choose another one."))
    set_trust(offer=offer, user=user, trust=parse_trust(data))


COMMANDS: dict[str, Callable[[QueryDict, Need, User], object]] = {
    "claim": lambda data, need, user: claim_need(need=need, user=user),
    "lower": lambda data, need, user: lower_urgency(need=need, user=user),
    "cares": _review_sensitivities,
    "deadline": _change_deadline,
    "propose": _propose_match,
    "yes": lambda data, need, user: _answer_match(data, need, agrees=True),
    "no": lambda data, need, user: _answer_match(data, need, agrees=False),
    "happened": lambda data, need, user: _record_outcome(data, need, happened=True),
    "missed": lambda data, need, user: _record_outcome(data, need, happened=False),
    "write": lambda data, need, user: notes.send_note(
        match=_get_match(data, need), is_helper=_is_helper(data), text=data.get("text", ""), is_by_staff=True
    ),
    "read": lambda data, need, user: notes.mark_notes_read(need=need, last_id=parse_int(data.get("last_note"), 0)),
    "report": lambda data, need, user: reports.report_match(
        match=_get_match(data, need), is_helper=_is_helper(data), text=data.get("text", "")
    ),
    "cancel": _cancel_match,
    "called": lambda data, need, user: _record_call(data, need, user, is_reached=True),
    "unanswered": lambda data, need, user: _record_call(data, need, user, is_reached=False),
    "met": lambda data, need, user: _close_need(data, need, user, Stage.MET),
    "refer": lambda data, need, user: _close_need(data, need, user, Stage.REFERRED),
    "unmet": lambda data, need, user: _close_need(data, need, user, Stage.UNMET),
    "reopen": lambda data, need, user: workflow.reopen_need(need=need),
    "apart": lambda data, need, user: _decide_reports(data, need, user, keeps_apart=True),
    "fine": lambda data, need, user: _decide_reports(data, need, user, keeps_apart=False),
    "trust": _set_volunteer_trust,
}
