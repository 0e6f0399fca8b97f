"""Handlers for the dashboard buttons that both facilitators and rapporteurs (who lead one table) can use."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import views as live_views
from boucle.together.workshops import rules
from boucle.together.workshops.cards import paper_form
from boucle.together.workshops.cards.actions import cards, marks, paper_ballots
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Step, Workshop
from boucle.together.workshops.steps import access
from boucle.together.workshops.steps.actions import running
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.steps.board import load_board
from boucle.together.workshops.tables import actions as tables_actions


@dataclass
class Command:
    """A POST from a dashboard button.

    `shown` is the number of the step on the user's page. A handler may change it to display another step afterwards.
    """

    request: HttpRequest
    workshop: Workshop
    user: rules.Leader
    shown: int

    @cached_property
    def step(self) -> Step:
        return get_object_or_404(self.workshop.steps, number=self.shown or self.workshop.step)

    @cached_property
    def card(self) -> Card:
        return get_object_or_404(
            Card.objects.select_related("step__workshop"), step__workshop=self.workshop, pk=self.get_int("card")
        )

    @property
    def place(self) -> cards.Place:
        return cards.Place(self.get_int("lane"), cards.find_earlier_card(self.step, self.get_int("about")))

    def get_text(self, name: str) -> str:
        return self.request.POST.get(name, "")

    def get_int(self, name: str) -> int:
        return get_post_int(self.request, name)

    def list_ids(self, name: str) -> list[int]:
        return [parse_int(value, 0) for value in self.request.POST.getlist(name)]


Handler = Callable[[Command], str | None]


def run(
    request: HttpRequest, workshop: Workshop, user: rules.Leader, handler: Handler | None, get_url: Callable[[int], str]
) -> HttpResponseBase:
    """Run a command, then redirect to the step to display. The command's message or error is shown there."""
    if handler is None:
        raise Http404
    command = Command(request, workshop, user, get_post_int(request, "on"))
    message = error = ""
    try:
        _record_paper_votes(command)
        message = handler(command) or ""
    except NotAllowedError as refusal:
        error = str(refusal)
    if live_views.is_background_write(request):
        return live_views.acknowledge(error)
    if error and handler is _record_paper_ballot:
        return paper_form.render_with_error(request, command.step, error, get_url(command.shown))
    if error and command.get_text("text").strip():
        return access.render_refusal(request, error, get_url(command.shown))
    if error or message:
        messages.add_message(request, messages.ERROR if error else messages.SUCCESS, error or message)
    return redirect(get_url(command.shown))


def check_warned_of_objections(command: Command, table_id: int | None) -> None:
    """Stop a button that closes votes, unless its page named everybody whose objection is unfinished."""
    objectors = {mark.participant_id for mark in load_board(command.workshop).list_unfinished_objections(table_id)}
    if objectors.difference(command.list_ids("objectors")):
        raise NotAllowedError(_("The vote is still open: an objection is unfinished. Wait, or press again."))


def _close_vote(command: Command) -> None:
    check_warned_of_objections(command, command.step.table_id)
    running.set_vote_closed(step=command.step, user=command.user, is_closed=True)


def _go_to_step(command: Command) -> str | None:
    step = get_object_or_404(command.workshop.steps, number=command.get_int("step"))
    check_warned_of_objections(command, step.table_id)
    board = load_board(command.workshop, step)
    current = next((one for one in board.list_steps(step.table_id) if board.is_current(one)), None)
    if (
        current
        and current.type == StepType.DOTS
        and current.position < step.position
        and board.count(current).has_open_tie
    ):
        running.set_vote_closed(step=current, user=command.user, is_closed=True)
        command.shown = current.number
        raise NotAllowedError(_("The vote ended in a tie: settle it before going on."))
    if step.table_id is None and isinstance(command.user, User):
        steps_workshop.go_to_step(workshop=command.workshop, user=command.user, number=step.number)
    else:
        running.go_to_table_step(step=step, user=command.user)
    command.shown = step.number
    return None


def _update_timer(command: Command) -> None:
    is_paused = {"pause": True, "resume": False}.get(command.get_text("clock"))
    running.update_timer(step=command.step, user=command.user, minutes=command.get_int("minutes"), is_paused=is_paused)


def _reveal_event(command: Command) -> str:
    running.reveal_next_event(step=command.step, user=command.user)
    return _("The event is revealed.")


def _add_paper_cards(command: Command) -> str:
    key = form_keys.parse(command.request.POST.get("form_key"))
    created = cards.create_cards_from_paper(
        step=command.step, user=command.user, text=command.get_text("text"), place=command.place, form_key=key
    )
    return ngettext("%(number)d card is on the board.", "%(number)d cards are on the board.", len(created)) % {
        "number": len(created)
    }


def _move_card(command: Command) -> None:
    seen_lane = get_post_int(command.request, "seen_lane", command.card.lane)  # the column shown on the page
    cards.move_card(card=command.card, user=command.user, place=command.place, seen_lane=seen_lane)


def _reword_card(command: Command) -> str | None:
    cards.update_card_text(card=command.card, user=command.user, text=command.get_text("text"))
    if command.card.wordings.filter(version=command.card.version).exists():
        return _("Earlier answers stay with the earlier text. An open vote asks again; reopen a closed one to do so.")
    return None


def _set_aside(command: Command) -> str:
    is_aside = not command.get_text("back")
    cards.set_aside(card=command.card, user=command.user, reason=command.get_text("reason"), is_aside=is_aside)
    if is_aside and command.card.marks.exists():
        return _("The card is set aside, and its votes no longer count. You can put it back.")
    return _("The card is set aside. You can put it back.") if is_aside else _("The card is back on the board.")


def _group_cards(command: Command) -> str:
    chosen = Card.objects.filter(pk__in=command.list_ids("cards"))
    group = cards.group_cards(step=command.step, user=command.user, cards=chosen, name=command.get_text("name"))
    return _("Grouped under “%(name)s”.") % {"name": group.text}


def _record_paper_votes(command: Command) -> None:
    """Save the paper count, which every button that runs the step posts. An invalid count stops the button."""
    posted = {
        name.removeprefix("hands_"): value.strip()
        for name, value in command.request.POST.dict().items()
        if name.startswith("hands_")
    }
    # Unchanged fields are skipped, so that two people can each enter part of the count.
    totals = {
        parse_int(card, 0): parse_int(value or "0", -1)
        for card, value in posted.items()
        if value != command.get_text(f"seen_{card}")
    }
    if totals:
        marks.record_paper_votes(step=command.step, user=command.user, totals=totals)


def _record_paper_ballot(command: Command) -> str:
    answers = paper_form.parse_answers(command.request.POST, command.list_ids("cards"))
    paper_ballots.record_paper_ballot(
        step=command.step, user=command.user, nickname=command.get_text("nickname"), answers=answers
    )
    return _("The paper ballot is saved.")


def _save_summary(command: Command) -> str:
    tables_actions.save_summary(
        step=command.step, user=command.user, summary=command.get_text("text"), seen=command.get_text("seen")
    )
    return _("The summary is saved.")


HANDLERS: dict[str, Handler] = {
    "go": _go_to_step,
    "clock": _update_timer,
    "event": _reveal_event,
    "paper": _add_paper_cards,
    "move": _move_card,
    "aside": _set_aside,
    "group": _group_cards,
    "hands": lambda command: _("The votes on paper and by show of hands are saved."),
    "ballot": _record_paper_ballot,
    "summary": _save_summary,
    "ungroup": lambda command: cards.ungroup_card(card=command.card, user=command.user),
    "reword": _reword_card,
    "highlight": lambda command: cards.set_highlighted(card=command.card, user=command.user, is_highlighted=True),
    "unhighlight": lambda command: cards.set_highlighted(card=command.card, user=command.user, is_highlighted=False),
    "close": _close_vote,
    "reopen": lambda command: running.set_vote_closed(step=command.step, user=command.user, is_closed=False),
    "tie": lambda command: running.settle_tie(step=command.step, user=command.user, winners=command.list_ids("cards")),
    "turn": lambda command: running.pass_turn(step=command.step, user=command.user, seen=command.get_int("seen")),
    "rotate": lambda command: running.rotate_worksheets(
        step=command.step, user=command.user, seen=command.get_int("seen")
    ),
    "roles": lambda command: running.distribute_roles(step=command.step, user=command.user),
}
