"""The facilitator's list of participants, with their tables and resume codes."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import FlagField, IdField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops import rules
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Participant, Table, Workshop
from boucle.together.workshops.people import actions
from boucle.together.workshops.steps import access
from boucle.together.workshops.steps.board import load_board
from boucle.together.workshops.tables import actions as tables_actions


class RosterForm(ButtonForm):
    duplicate = FlagField()
    absent = FlagField()
    table = IdField()


@member_view("GET", "POST")
def participant_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List the participants with their resume codes, seat them, or merge somebody who joined twice."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    if request.method == "POST":
        form_pages.run_with_message(
            request, _("Your changes are saved."), lambda: _update_participant(request, workshop, user)
        )
        return redirect(request.get_full_path())
    board = load_board(workshop)
    breakouts = [step for step in board.steps if step.type == StepType.BREAKOUT]
    number = parse_int(request.GET.get("step"), workshop.step)
    breakout = next((step for step in breakouts if step.number == number), next(iter(breakouts), None))
    tables = board.list_tables(breakout) if breakout else []
    seats = {person: table for table in tables for person in board.seats[table.pk]}
    people = sorted(board.people, key=lambda person: person.nickname.casefold())
    rows = [(person, seats.get(person.pk), actions.get_resume_code(person)) for person in people]
    return render(
        request,
        "workshops/people/roster.html",
        {"workshop": workshop, "rows": rows, "tables": tables, "breakout": breakout},
    )


def _update_participant(request: HttpRequest, workshop: Workshop, user: User) -> None:
    participant = _get_posted_participant(request, workshop, "participant")
    data = RosterForm.parse(request)
    if data["duplicate"]:
        duplicate = _get_posted_participant(request, workshop, "duplicate")
        for mark in actions.merge_participants(duplicate=duplicate, into=participant, user=user):
            message = _("“%(step)s”, card %(number)d: an answer was removed so that this person counts once.")
            messages.warning(request, message % {"step": mark.step.title, "number": mark.card.number})
    elif data["absent"]:
        rules.check_not_ended(workshop)
        actions.leave_workshop(participant=participant)
    elif data["table"]:
        table = get_object_or_404(Table, breakout__workshop=workshop, pk=data["table"])
        tables_actions.assign_table(table=table, user=user, participant=participant)


def _get_posted_participant(request: HttpRequest, workshop: Workshop, name: str) -> Participant:
    participant = workshop.participants.filter(pk=get_post_int(request, name)).first()
    if participant is None:
        raise NotAllowedError(_("Choose a participant from the list."))
    return participant
