"""Facilitator's card actions: paper entry, moves, groups, show of hands and project sheets."""

from datetime import datetime, time
from typing import Any
from uuid import UUID, uuid4

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import DateField, EmailField, textarea
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.views import form_actions
from boucle.together.consultations.views.facilitate.layout import private_login_required
from boucle.together.workshops.cards.actions import cards as cards_actions
from boucle.together.workshops.cards.actions import conversion, marks, projects
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.projects import MAX_FIELD_LENGTH, PROJECT_FIELDS
from boucle.together.workshops.models import Card, Workshop
from boucle.together.workshops.steps.board import load_board
from boucle.together.workshops.steps.views import facilitator_action, get_facilitated_or_404, get_posted_step


def _list_cards_by_id(workshop: Workshop, numbers: list[str]) -> list[Card]:
    card_ids = [parse_int(number, 0) for number in numbers]
    return list(Card.objects.select_related("step__workshop").filter(step__workshop=workshop, pk__in=card_ids))


def _get_posted_card(request: HttpRequest, workshop: Workshop) -> Card:
    cards = Card.objects.select_related("step__workshop")
    return get_object_or_404(cards, step__workshop=workshop, pk=get_post_int(request, "card"))


def get_form_key(request: HttpRequest) -> UUID | None:
    try:
        return UUID(request.POST.get("form_key", ""))
    except ValueError:
        return None


@facilitator_action
def add_paper_cards(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Add cards transcribed from paper, one per line."""
    step = get_posted_step(request, workshop)
    lane = get_post_int(request, "lane")
    number = cards_actions.create_cards_from_paper(
        step=step, user=user, text=request.POST.get("text", ""), lane=lane, form_key=get_form_key(request)
    )
    return ngettext("%(number)d card is on the board.", "%(number)d cards are on the board.", number) % {
        "number": number
    }


@facilitator_action
def move_card(request: HttpRequest, workshop: Workshop, user: User) -> None:
    """Move a card to another column."""
    card = _get_posted_card(request, workshop)
    seen_lane = get_post_int(request, "seen_lane", card.lane)  # the column in which the page showed it
    cards_actions.move_card(card=card, user=user, lane=get_post_int(request, "lane"), seen_lane=seen_lane)


@facilitator_action
def set_aside(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Take a card off the board, or put it back."""
    is_aside = request.POST.get("back") is None
    cards_actions.set_aside(
        card=_get_posted_card(request, workshop), user=user, reason=request.POST.get("reason", ""), is_aside=is_aside
    )
    return _("The card is aside; nothing is deleted.") if is_aside else _("The card is back on the board.")


@facilitator_action
def group_cards(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Group the selected cards under a name."""
    cards = _list_cards_by_id(workshop, request.POST.getlist("cards"))
    group = cards_actions.group_cards(
        step=get_posted_step(request, workshop), user=user, cards=cards, name=request.POST.get("name", "")
    )
    return _("Grouped under “%(name)s”.") % {"name": group.text}


@facilitator_action
def ungroup_card(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Take a card out of its group."""
    cards_actions.ungroup_card(card=_get_posted_card(request, workshop), user=user)
    return _("The card stands alone again.")


@facilitator_action
def record_hands(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Record the room's show of hands for each card."""
    step = get_posted_step(request, workshop)
    for name in request.POST:
        if name.startswith("hands_") and request.POST[name].strip():
            for card in _list_cards_by_id(workshop, [name.removeprefix("hands_")]):
                marks.record_hands(step=step, user=user, card=card, number=get_post_int(request, name))
    return _("The hands of the room are counted.")


@facilitator_action
def convert_card(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Propose a card as a lesson, a library article or an initiative."""
    card = _get_posted_card(request, workshop)
    contribution = conversion.convert_card(card=card, user=user, target=request.POST.get("future", ""))
    return _("“%(title)s” is proposed. A referent decides on it.") % {"title": contribution.title}


class ProjectForm(forms.Form):
    title = forms.CharField(
        label=gettext_lazy("Name of the project"),
        max_length=160,
        error_messages={"required": gettext_lazy("Give the project a name.")},
    )
    carrier = forms.CharField(
        label=gettext_lazy("Who carries it"),
        help_text=gettext_lazy("A role that somebody holds: “Technical services”, “Residents of the north bank”."),
        max_length=60,
        error_messages={"required": gettext_lazy("Say who carries it: else nobody will.")},
    )
    owner = EmailField(
        label=gettext_lazy("The email address of their account"),
        help_text=gettext_lazy("They are notified, and reminded when it is late."),
        required=False,
    )
    form_key = forms.UUIDField(widget=forms.HiddenInput, required=False, initial=uuid4)
    due_on = DateField(
        label=gettext_lazy("Done by"),
        error_messages={
            "required": gettext_lazy("Give a date, even a rough one."),
            "invalid": gettext_lazy("Write a day, such as 31/03/2027."),
        },
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        for line in PROJECT_FIELDS:
            self.fields[line.name] = forms.CharField(
                label=line.label,
                help_text=line.question,
                required=False,
                max_length=MAX_FIELD_LENGTH,
                widget=textarea(2),
            )

    def clean_owner(self) -> User | None:
        email = self.cleaned_data["owner"]
        user = User.objects.filter(email__iexact=email, is_active=True).first() if email else None
        if email and user is None:
            raise forms.ValidationError(_("No account has this address: invite the person first, or leave it empty."))
        return user

    def project_fields(self) -> list[forms.BoundField]:
        return [self[line.name] for line in PROJECT_FIELDS]

    def build_project(self) -> projects.Project:
        data = self.cleaned_data
        due_at = timezone.make_aware(datetime.combine(data["due_on"], time(18)))
        return projects.Project(data["title"], data, data["carrier"], due_at, data["owner"])


@require_http_methods(["GET", "HEAD", "POST"])
@private_login_required
def edit_project(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Create a project sheet from a card, or edit an existing one."""
    workshop, user = get_facilitated_or_404(request, reference)
    card = get_object_or_404(Card, step__workshop=workshop, pk=number)
    board = load_board(workshop)
    is_project = card.step.way == StepType.PROJECT
    step = (
        card.step
        if is_project
        else next((candidate for candidate in board.steps if candidate.way == StepType.PROJECT), None)
    )
    if step is None:
        messages.error(request, _("This workshop has no step for project sheets: add one."))
        return redirect("workshops:lead", reference)
    step.workshop = workshop
    initial: dict[str, Any] = {"title": card.text[:160], **card.project}
    if card.task is not None:
        owner = card.task.owner.email if card.task.owner else ""
        initial |= {"carrier": card.task.role, "due_on": card.task.due_at, "owner": owner}
    form = ProjectForm(form_actions.get_post_data(request), initial=initial)
    origin = None if is_project else card

    def save() -> None:
        existing = card if is_project else None
        key = form.cleaned_data["form_key"]
        projects.save_project(
            step=step, user=user, project=form.build_project(), origin=origin, card=existing, form_key=key
        )

    if form_actions.run_form_action(form, save):
        messages.success(request, _("The project is written, and followed as a task until it is done or dropped."))
        return redirect(reverse("workshops:lead", args=[reference]) + f"?step={step.number}")
    context = {"workshop": workshop, "card": card, "lineage": board.list_lineage(board.cards[card.pk]), "form": form}
    return render(request, "workshops/cards/project.html", context, status=form_actions.get_form_status(form))
