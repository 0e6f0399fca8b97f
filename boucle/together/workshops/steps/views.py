"""Facilitator's pages: create, copy and run a workshop, and edit its steps."""

from typing import Any
from uuid import uuid4

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_keys, form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.situations import queries as situations_queries
from boucle.together.consultations.views.facilitate.layout import get_coordinated_territory
from boucle.together.workshops import rules
from boucle.together.workshops.formats.presets import OFFERED_FORMATS, TABLE_FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS
from boucle.together.workshops.lab import news
from boucle.together.workshops.models import Step
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps import access, commands, facilitator_commands, forms
from boucle.together.workshops.steps import context as steps_context
from boucle.together.workshops.steps.actions import copying, editing
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.steps.board import Board, load_board


@member_view("GET", "POST")
def create_workshop(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create a workshop from a format."""
    territory, user = get_coordinated_territory(request, slug)
    return form_pages.form_page(
        request,
        forms.WorkshopForm(
            form_pages.get_post_data(request),
            situation=situations_queries.get_current_situation(territory),
            initial={"chain": request.GET.get("format", "innovation")},
        ),
        title=_("Prepare a workshop"),
        save=lambda data: steps_workshop.create_workshop(territory=territory, user=user, **data),
        success=_("The workshop is created. Adjust its programme, then open the first step."),
        next_url=lambda workshop: reverse("workshops:lead", args=[workshop.contribution.reference]),
        template="workshops/steps/new.html",
        place=territory,
    )


@member_view("GET", "POST")
def edit_workshop(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Edit a workshop's title, date and facilitators, or copy it."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    contribution = workshop.contribution
    if "copy" in request.POST:
        copy = copying.copy_workshop(workshop=workshop, user=user, form_key=form_keys.read(request.POST))
        messages.success(request, _("This is the copy. Give it a title and a date."))
        return redirect("workshops:settings", copy.contribution.reference)
    initial = {
        "title": contribution.title,
        "text": contribution.text,
        "held_at": workshop.held_at,
        "where": workshop.where,
    }
    form = forms.DetailsForm(form_pages.get_post_data(request), initial=initial)
    can_coordinate = accounts_rules.can_coordinate(user, contribution.territory_id)
    form.fields["title"].disabled = form.fields["text"].disabled = not can_coordinate
    return form_pages.form_page(
        request,
        form,
        save=lambda data: steps_workshop.update_workshop(workshop=workshop, user=user, **data),
        success=lambda reach: news.report_reach(request, reach),
        next_url=reverse("workshops:lead", args=[reference]),
        template="workshops/steps/settings.html",
        workshop=workshop,
        reference=reference,
        can_copy=can_coordinate,
        form_key=uuid4(),
    )


@member_view("GET")
def dashboard(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show the facilitator the current step, with its timer and board. `?table=` or `?step=` selects another."""
    workshop, _user = access.get_facilitated_or_404(request, reference)
    board = load_board(workshop)
    step = _select_step(request, board)
    context: dict[str, Any] = {
        **(
            steps_context.build_dashboard_context(board, step)
            if step
            else steps_context.build_room_context(board, None)
        ),
        "commands": reverse("workshops:lead", args=[reference]),
        "is_facilitator": True,
        "unsent_emails": emails.list_unsent_emails(workshop),
        "step_kinds": {
            code: kind
            for code, kind in STEP_KINDS.items()
            if not (step and step.table and kind.type in editing.PLENARY_TYPES)
        },
        "formats": OFFERED_FORMATS,
        "table_formats": TABLE_FORMATS,
        "photo_form": forms.PhotoForm(),
    }
    return render(request, "workshops/steps/dashboard.html", context)


def _select_step(request: HttpRequest, board: Board) -> Step | None:
    table = board.find_table(parse_int(request.GET.get("table"), None))
    number = parse_int(request.GET.get("step"), table.step if table else board.workshop.step)
    return board.find_step(number) or next(iter(board.list_steps(table.pk if table else None)), None)


@member_view("POST")
def run_command(request: MemberRequest, reference: str, command: str) -> HttpResponseBase:
    """Run a button of the facilitator's dashboard."""
    workshop, user = access.get_facilitated_or_404(request, reference)

    def get_url(number: int) -> str:
        if not rules.can_facilitate(workshop, user):  # the user has just handed the workshop over to somebody else
            return reverse("accounts:account")
        if command in ("share", "unshare"):
            return reverse("workshops:settings", args=[reference])
        return access.build_dashboard_url(workshop, number)

    return commands.run(request, workshop, user, facilitator_commands.HANDLERS.get(command), get_url)


@member_view("GET", "POST")
def edit_step(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit a step's texts, timing, sources and settings, or delete it."""
    workshop, user = access.get_facilitated_or_404(request, reference)
    board = load_board(workshop)
    step = board.find_step(number)
    if step is None:
        raise Http404
    if "remove" in request.POST:
        form_pages.run_with_message(
            request, _("The step is deleted."), lambda: editing.delete_step(step=step, user=user)
        )
        return redirect(access.build_dashboard_url(workshop, step.table.breakout.number if step.table else number))
    form = forms.StepForm(form_pages.get_post_data(request), board=board, step=step)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: editing.update_step(step=step, user=user, **form.get_changes()),
        success=_("Your changes are saved."),
        next_url=access.build_dashboard_url(workshop, number),
        template="workshops/steps/form.html",
        workshop=workshop,
        step=step,
        title=step.title,
        back_step=number,
        delete_label="" if step.began_at else _("Delete this step"),
    )
