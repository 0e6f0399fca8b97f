"""Facilitator's pages: create and run a workshop, and edit its steps."""

from collections.abc import Callable
from functools import wraps
from typing import Any
from uuid import uuid4

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import DateTimeField, ImageField, LineField, textarea
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.together.consultations.views.facilitate.layout import get_coordinated_territory, private_login_required
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import conversion
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.formats.presets import FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS
from boucle.together.workshops.models import Photo, Step, Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.results import queries as results_queries
from boucle.together.workshops.steps import board
from boucle.together.workshops.steps import context as steps_context
from boucle.together.workshops.steps.actions import events, photos
from boucle.together.workshops.steps.actions import workshop as steps_workshop

View = Callable[..., HttpResponseBase]
MAX_LANE_LENGTH, MAX_EVENT_LENGTH = 60, 300


class WorkshopForm(forms.Form):
    chain = forms.ChoiceField(
        label=pgettext_lazy("workshop", "Format"),
        widget=forms.RadioSelect,
        choices=[(code, item.label) for code, item in FORMATS.items()],
        initial="innovation",
        error_messages={"required": gettext_lazy("Choose a format: its steps can be changed afterwards.")},
    )
    title = forms.CharField(
        label=gettext_lazy("What it is about"),
        max_length=120,
        error_messages={"required": gettext_lazy("Give the workshop a title.")},
    )
    text = forms.CharField(
        label=gettext_lazy("Who is invited, and what becomes of what they say"),
        max_length=4000,
        widget=textarea(5),
        error_messages={"required": gettext_lazy("Say what becomes of what people say: they decide by it to come.")},
    )
    held_at = DateTimeField(
        label=gettext_lazy("When people meet"),
        required=False,
        error_messages={"invalid": gettext_lazy("Write a day and an hour, such as 28/11/2026 09:00.")},
    )
    where = forms.CharField(label=gettext_lazy("Where"), max_length=200, required=False)
    form_key = forms.UUIDField(widget=forms.HiddenInput, required=False, initial=uuid4)

    def format_choices(self) -> list[tuple[Any, Any]]:
        return [(button, FORMATS[str(button.data["value"])]) for button in self["chain"]]


class StepForm(forms.Form):
    title = forms.CharField(
        label=gettext_lazy("Name of the step"),
        max_length=120,
        error_messages={"required": gettext_lazy("Give the step a name.")},
    )
    instruction = forms.CharField(
        label=gettext_lazy("What people do"), max_length=2000, widget=textarea(4), required=False
    )
    help = forms.CharField(label=gettext_lazy("For you alone"), max_length=2000, widget=textarea(3), required=False)
    minutes = forms.IntegerField(label=gettext_lazy("Minutes"), min_value=1, max_value=600)
    lanes = forms.CharField(label=gettext_lazy("Columns, one a line"), widget=textarea(4), required=False)

    events = forms.CharField(
        label=gettext_lazy("Events of a scenario, one a line"),
        help_text=gettext_lazy("You reveal them one after the other while people work."),
        widget=textarea(4),
        required=False,
    )

    def list_events(self) -> list[str]:
        lines = (line.strip()[:MAX_EVENT_LENGTH] for line in self.cleaned_data["events"].splitlines())
        return [line for line in lines if line][:30]

    def list_lanes(self) -> list[str]:
        lines = (line.strip()[:MAX_LANE_LENGTH] for line in self.cleaned_data["lanes"].splitlines())
        return [line for line in lines if line][:8]


def get_facilitated_or_404(request: HttpRequest, reference: str) -> tuple[Workshop, User]:
    workshop = results_queries.find_workshop(reference)
    if workshop is None:
        raise Http404
    rules.check_facilitate(workshop, request.user)
    assert isinstance(request.user, User)
    layout.set_nearest_page_context(request, workshop.contribution.territory)
    return workshop, request.user


@require_safe
@private_login_required
def workshop_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's workshops by stage for its coordinators."""
    territory, _user = get_coordinated_territory(request, slug)
    workshops = Workshop.objects.select_related("contribution").filter(contribution__territory=territory)[:200]
    parts = [(stage.label, [item for item in workshops if item.stage == stage]) for stage in Stage]
    return render(
        request, "workshops/steps/list.html", {"place": territory, "parts": parts, "has_any": bool(workshops)}
    )


@require_http_methods(["GET", "HEAD", "POST"])
@private_login_required
def create_workshop(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Create a workshop from a format."""
    territory, user = get_coordinated_territory(request, slug)
    form = WorkshopForm(form_actions.get_post_data(request))
    created: list[Workshop] = []

    def create() -> None:
        situation = situations_queries.get_current_situation(territory)
        created.append(
            steps_workshop.create_workshop(territory=territory, user=user, situation=situation, **form.cleaned_data)
        )

    if form_actions.run_form_action(form, create):
        messages.success(request, _("It is ready. Change its steps as you like, then open it when people are there."))
        return redirect("workshops:lead", created[0].contribution.reference)
    context = {"place": territory, "form": form}
    return render(request, "workshops/steps/new.html", context, status=form_actions.get_form_status(form))


@require_safe
@private_login_required
def dashboard(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show the facilitator the current step, with its timer and board. `?step=` selects another."""
    workshop, _user = get_facilitated_or_404(request, reference)
    workshop_board = board.load_board(workshop)
    number = parse_int(request.GET.get("step"), None)
    step = workshop_board.current if number is None else workshop_board.find_step(number)
    in_room, remote = board.count_present(workshop)
    context: dict[str, Any] = {
        "workshop": workshop,
        "unsent_emails": emails.list_unsent_emails(workshop),
        "address": request.build_absolute_uri(reverse("workshops:take_part", args=[workshop.code])),
        "in_room": in_room,
        "remote": remote,
        "step_kinds": STEP_KINDS,
        "conversion_targets": conversion.list_targets(),
        "next_number": workshop.step + 1 if workshop.step < len(workshop_board.steps) else 0,
        "photo_form": BoardPhotoForm(),
        "form_key": uuid4(),
        **steps_context.build_step_context(workshop_board, step or workshop_board.find_step(1), None),
    }
    shown = context["step"]
    if shown is not None:
        context |= {
            "photos": shown.photos.defer("image"),
            "silent": board.list_nicknames_without_cards(workshop_board, shown),
            "aside": [card for card in workshop_board.cards.values() if card.step_id == shown.pk and card.is_aside],
        }
    return render(request, "workshops/steps/dashboard.html", context)


def facilitator_action(act: Callable[[HttpRequest, Workshop, User], str | None]) -> View:
    """Decorate a facilitator's action as a POST view that redirects to the dashboard with its message or error."""

    @wraps(act)
    @require_POST
    @private_login_required
    def view(request: HttpRequest, reference: str) -> HttpResponseBase:
        workshop, user = get_facilitated_or_404(request, reference)
        results: list[str] = []
        if (
            form_actions.run_with_message(request, "", lambda: results.append(act(request, workshop, user) or ""))
            and results[0]
        ):
            messages.success(request, results[0])
        # The user has just handed the workshop over to somebody else.
        if not rules.can_facilitate(workshop, request.user):
            return redirect("accounts:space")
        shown = f"?step={number}#tableau" if (number := get_post_int(request, "on")) else ""
        return redirect(reverse("workshops:lead", args=[reference]) + shown)

    return view


@facilitator_action
def go_to_step(request: HttpRequest, workshop: Workshop, user: User) -> None:
    """Make a step current, opening the workshop if needed."""
    steps_workshop.go_to_step(workshop=workshop, user=user, number=get_post_int(request, "step"))


def get_posted_step(request: HttpRequest, workshop: Workshop) -> Step:
    return get_object_or_404(workshop.steps, number=get_post_int(request, "on"))


@facilitator_action
def reveal_event(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Reveal the scenario's next event."""
    events.reveal_next_event(step=get_posted_step(request, workshop), user=user)
    return _("The event is revealed.")


@facilitator_action
def add_photo(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Add a photo of a paper board to a step."""
    form = BoardPhotoForm(request.POST, request.FILES)
    if not form.is_valid():
        for errors in form.errors.values():
            messages.error(request, " ".join(map(str, errors)))
        return ""
    photos.add_photo(
        step=get_posted_step(request, workshop),
        user=user,
        image=form.cleaned_data["photo"],
        description=form.cleaned_data["description"],
    )
    return _("The photo stands with this step.")


@facilitator_action
def delete_photo(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Delete a photo."""
    number = get_post_int(request, "photo")
    photo = Photo.objects.filter(pk=number, step__workshop=workshop).select_related("step__workshop").first()
    if photo is None:
        return ""
    photos.delete_photo(photo=photo, user=user)
    return _("The photo is deleted.")


@facilitator_action
def update_timer(request: HttpRequest, workshop: Workshop, user: User) -> None:
    """Extend, pause or resume the step's timer."""
    is_paused = {"pause": True, "resume": False}.get(request.POST.get("clock", ""))
    steps_workshop.update_timer(
        workshop=workshop, user=user, minutes=get_post_int(request, "minutes"), is_paused=is_paused
    )


@facilitator_action
def end_or_reopen(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """End a workshop, or reopen an ended one."""
    if workshop.stage == Stage.ENDED:
        steps_workshop.reopen_workshop(workshop=workshop, user=user)
        return _("It goes on, with its cards and its projects.")
    steps_workshop.end_workshop(workshop=workshop, user=user)
    return _("The workshop has ended. Its report stays private until you publish it.")


@facilitator_action
def hand_over(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Make another user the facilitator."""
    other = User.objects.filter(email__iexact=request.POST.get("email", "").strip(), is_active=True).first()
    if other is None:
        messages.error(request, _("No account has this address: invite the person first."))
        return ""
    workshop.facilitator = steps_workshop.hand_over(workshop=workshop, user=user, to=other).facilitator
    return _("%(name)s facilitates from now on.") % {"name": other.name or other.email}


@facilitator_action
def add_step(request: HttpRequest, workshop: Workshop, user: User) -> str:
    """Append a preset step."""
    kind = request.POST.get("kind", "")
    if kind not in STEP_KINDS:
        messages.error(request, _("Choose a step to add."))
        return ""
    step = steps_workshop.add_step(workshop=workshop, user=user, kind=kind)
    return _("“%(step)s” is the last step.") % {"step": step.title}


@require_http_methods(["GET", "HEAD", "POST"])
@private_login_required
def edit_step(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit a step's texts, duration, columns and events, or delete it."""
    workshop, user = get_facilitated_or_404(request, reference)
    step = get_object_or_404(workshop.steps, number=number)
    if "remove" in request.POST:
        form_actions.run_with_message(
            request, _("The step is taken out."), lambda: steps_workshop.delete_step(step=step, user=user)
        )
        return redirect("workshops:lead", reference)
    initial = {name: getattr(step, name) for name in ("title", "instruction", "help", "minutes")}
    lines = {"lanes": "\n".join(step.lanes), "events": "\n".join(step.settings.get("events", []))}
    form = StepForm(form_actions.get_post_data(request), initial=initial | lines)
    if form_actions.run_form_action(form, lambda: _save_step(step, user, form)):
        messages.success(request, _("It is saved."))
        return redirect("workshops:lead", reference)
    context = {"workshop": workshop, "step": step, "form": form}
    return render(request, "workshops/steps/step.html", context, status=form_actions.get_form_status(form))


def _save_step(step: Step, user: User, form: StepForm) -> None:
    data = form.cleaned_data
    lanes = form.list_lanes()
    if step.began_at is not None and len(lanes) < len(step.lanes):
        raise NotAllowedError(_("Cards stand in these columns: rename them or add others, and take none out."))
    fields = {name: data[name] for name in ("title", "instruction", "help", "minutes")}
    settings = {**step.settings, "events": form.list_events()} if "events" in form.data else step.settings
    steps_workshop.update_step(step=step, user=user, lanes=lanes, settings=settings, **fields)


class BoardPhotoForm(forms.Form):
    photo = ImageField(
        label=gettext_lazy("A photo of the board"),
        help_text=gettext_lazy("Of the paper alone, without faces: it stands in the public report."),
        error_messages={"required": gettext_lazy("Choose a photo.")},
    )
    description = LineField(
        label=gettext_lazy("What is on it"),
        help_text=gettext_lazy("For those who do not see it: the forces and brakes of table 2."),
        max_length=200,
        error_messages={"required": gettext_lazy("Say in a few words what is on it.")},
    )
