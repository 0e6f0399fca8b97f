"""The pages of whoever facilitates: prepare, run, change the steps."""

from collections.abc import Callable
from typing import Any
from uuid import uuid4

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory
from boucle.together.workshops import rules
from boucle.together.workshops.cards import becoming
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.formats.chains import FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS
from boucle.together.workshops.forms import read_typed_number
from boucle.together.workshops.models import Photo, Step, Workshop
from boucle.together.workshops.people import letters
from boucle.together.workshops.results import public
from boucle.together.workshops.steps import actions, board, events, photos, showing

View = Callable[..., HttpResponseBase]
LONGEST_LANE, LONGEST_EVENT = 60, 300


def for_facilitator(view: View) -> View:
    """For somebody who is signed in; kept by no cache."""
    return never_cache(login_required(view))


class WorkshopForm(forms.Form):
    chain = forms.ChoiceField(
        label=pgettext_lazy("workshop", "Format"),
        widget=forms.RadioSelect,
        choices=[(code, each.label) for code, each in FORMATS.items()],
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
        widget=forms.Textarea(attrs={"rows": 5}),
        error_messages={"required": gettext_lazy("Say what becomes of what people say: they decide by it to come.")},
    )
    held_at = forms.DateTimeField(
        label=gettext_lazy("When people meet"),
        widget=forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M"),
        required=False,
        error_messages={"invalid": gettext_lazy("Write a day and an hour, such as 28/11/2026 09:00.")},
    )
    where = forms.CharField(label=gettext_lazy("Where"), max_length=200, required=False)
    form_key = forms.UUIDField(widget=forms.HiddenInput, required=False, initial=uuid4)

    def explain_formats(self) -> list[tuple[Any, Any]]:
        """The button of each format, with what it is."""
        return [(button, FORMATS[str(button.data["value"])]) for button in self["chain"]]


class StepForm(forms.Form):
    title = forms.CharField(
        label=gettext_lazy("Name of the step"),
        max_length=120,
        error_messages={"required": gettext_lazy("Give the step a name.")},
    )
    instruction = forms.CharField(
        label=gettext_lazy("What people do"), max_length=2000, widget=forms.Textarea(attrs={"rows": 4}), required=False
    )
    help = forms.CharField(
        label=gettext_lazy("For you alone"), max_length=2000, widget=forms.Textarea(attrs={"rows": 3}), required=False
    )
    minutes = forms.IntegerField(label=gettext_lazy("Minutes"), min_value=1, max_value=600)
    lanes = forms.CharField(
        label=gettext_lazy("Columns, one a line"), widget=forms.Textarea(attrs={"rows": 4}), required=False
    )

    events = forms.CharField(
        label=gettext_lazy("Events of a scenario, one a line"),
        help_text=gettext_lazy("You tell them one after the other while people work."),
        widget=forms.Textarea(attrs={"rows": 4}),
        required=False,
    )

    def list_events(self) -> list[str]:
        lines = (line.strip()[:LONGEST_EVENT] for line in self.cleaned_data["events"].splitlines())
        return [line for line in lines if line][:30]

    def list_lanes(self) -> list[str]:
        lines = (line.strip()[:LONGEST_LANE] for line in self.cleaned_data["lanes"].splitlines())
        return [line for line in lines if line][:8]


def find_coordinated_place(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    """Raises Http404 for no territory, PermissionDenied for anybody but its coordinators."""
    place = territories.by_slug(slug)
    if place is None:
        raise Http404
    accounts.check_coordinate(request.user, place.pk)
    assert isinstance(request.user, User)
    standing.stand(request, place, situations.current(place))
    return place, request.user


def find_facilitated(request: HttpRequest, reference: str) -> tuple[Workshop, User]:
    workshop = public.find_workshop(reference)
    if workshop is None:
        raise Http404
    rules.check_facilitate(workshop, request.user)
    assert isinstance(request.user, User)
    standing.dress(request, workshop.contribution.territory)
    return workshop, request.user


@require_safe
@for_facilitator
def show_prepared(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, _user = find_coordinated_place(request, slug)
    workshops = Workshop.objects.select_related("contribution").filter(contribution__territory=place)[:200]
    parts = [(stage.label, [each for each in workshops if each.stage == stage]) for stage in Stage]
    return render(request, "workshops/steps/list.html", {"place": place, "parts": parts, "has_any": bool(workshops)})


@require_http_methods(["GET", "HEAD", "POST"])
@for_facilitator
def begin_workshop(request: HttpRequest, slug: str) -> HttpResponseBase:
    place, user = find_coordinated_place(request, slug)
    form = WorkshopForm(attempts.typed(request))
    made: list[Workshop] = []

    def create() -> None:
        situation = situations.current(place)
        made.append(actions.create_workshop(territory=place, user=user, situation=situation, **form.cleaned_data))

    if attempts.attempt(form, create):
        messages.success(request, _("It is ready. Change its steps as you like, then open it when people are there."))
        return redirect("workshops:lead", made[0].contribution.reference)
    context = {"place": place, "form": form}
    return render(request, "workshops/steps/new.html", context, status=attempts.status_of(form))


@require_safe
@for_facilitator
def show_workshop_desk(request: HttpRequest, reference: str) -> HttpResponseBase:
    """The step under way with its clock and its board; another one by `?step=`."""
    workshop, _user = find_facilitated(request, reference)
    whole = board.read_board(workshop)
    asked = request.GET.get("step", "")
    step = whole.step(int(asked)) if asked.isascii() and asked.isdigit() else whole.current
    in_room, remote = board.count_present(workshop)
    context: dict[str, Any] = {
        "workshop": workshop,
        "unsent_emails": letters.list_unsent_emails(workshop),
        "address": request.build_absolute_uri(reverse("workshops:take_part", args=[workshop.code])),
        "in_room": in_room,
        "remote": remote,
        "step_kinds": STEP_KINDS,
        "futures": becoming.list_futures(),
        "next_number": workshop.step + 1 if workshop.step < len(whole.steps) else 0,
        "photo_form": photos.BoardPhotoForm(),
        "form_key": uuid4(),
        **showing.describe_step(whole, step or whole.step(1), None),
    }
    shown = context["step"]
    if shown is not None:
        context |= {
            "photos": shown.photos.defer("image"),
            "silent": board.list_silent(whole, shown),
            "aside": [card for card in whole.cards.values() if card.step_id == shown.pk and card.is_aside],
        }
    return render(request, "workshops/steps/desk.html", context)


def for_button(act: Callable[[HttpRequest, Workshop, User], str | None]) -> View:
    """One press of whoever facilitates; what it did, or why it did not, is said on the desk."""

    @require_POST
    @for_facilitator
    def view(request: HttpRequest, reference: str) -> HttpResponseBase:
        workshop, user = find_facilitated(request, reference)
        done: list[str] = []
        if attempts.act(request, "", lambda: done.append(act(request, workshop, user) or "")) and done[0]:
            messages.success(request, done[0])
        if not rules.can_facilitate(workshop, request.user):  # they have just handed it over
            return redirect("accounts:space")
        number = request.POST.get("on", "")
        shown = f"?step={number}#tableau" if number.isascii() and number.isdigit() else ""
        return redirect(reverse("workshops:lead", args=[reference]) + shown)

    return view


@for_button
def go_to_step(request: HttpRequest, workshop: Workshop, user: User) -> None:
    actions.go_to_step(workshop=workshop, user=user, number=read_typed_number(request, "step"))


def find_shown_step(request: HttpRequest, workshop: Workshop) -> Step:
    """That on which the button was pressed."""
    step = workshop.steps.filter(number=read_typed_number(request, "on")).first()
    if step is None:
        raise Http404
    step.workshop = workshop
    return step


@for_button
def tell_event(request: HttpRequest, workshop: Workshop, user: User) -> str:
    events.tell_event(step=find_shown_step(request, workshop), user=user)
    return _("The event is told.")


@for_button
def add_photo(request: HttpRequest, workshop: Workshop, user: User) -> str:
    form = photos.BoardPhotoForm(request.POST, request.FILES)
    if not form.is_valid():
        for sentences in form.errors.values():
            messages.error(request, " ".join(map(str, sentences)))
        return ""
    photos.add_photo(
        step=find_shown_step(request, workshop),
        user=user,
        picture=form.cleaned_data["photo"],
        description=form.cleaned_data["description"],
    )
    return _("The photo stands with this step.")


@for_button
def remove_photo(request: HttpRequest, workshop: Workshop, user: User) -> str:
    number = read_typed_number(request, "photo")
    photo = Photo.objects.filter(pk=number, step__workshop=workshop).select_related("step__workshop").first()
    if photo is None:
        return ""
    photos.remove_photo(photo=photo, user=user)
    return _("The photo is deleted.")


@for_button
def change_clock(request: HttpRequest, workshop: Workshop, user: User) -> None:
    is_paused = {"pause": True, "resume": False}.get(request.POST.get("clock", ""))
    actions.change_clock(
        workshop=workshop, user=user, minutes=read_typed_number(request, "minutes"), is_paused=is_paused
    )


@for_button
def end_workshop(request: HttpRequest, workshop: Workshop, user: User) -> str:
    if workshop.stage == Stage.ENDED:
        actions.take_up_again(workshop=workshop, user=user)
        return _("It goes on, with its cards and its projects.")
    actions.end_workshop(workshop=workshop, user=user)
    return _("The workshop has ended. Its report stays private until you publish it.")


@for_button
def hand_over(request: HttpRequest, workshop: Workshop, user: User) -> str:
    other = User.objects.filter(email__iexact=request.POST.get("email", "").strip(), is_active=True).first()
    if other is None:
        messages.error(request, _("No account has this address: invite the person first."))
        return ""
    workshop.facilitator = actions.hand_over(workshop=workshop, user=user, to=other).facilitator
    return _("%(name)s facilitates from now on.") % {"name": other.name or other.email}


@for_button
def add_step(request: HttpRequest, workshop: Workshop, user: User) -> str:
    kind = request.POST.get("kind", "")
    if kind not in STEP_KINDS:
        messages.error(request, _("Choose a step to add."))
        return ""
    step = actions.add_step(workshop=workshop, user=user, kind=kind)
    return _("“%(step)s” is the last step.") % {"step": step.title}


@require_http_methods(["GET", "HEAD", "POST"])
@for_facilitator
def change_step(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Its words, its time, its columns; or it is taken out."""
    workshop, user = find_facilitated(request, reference)
    step = workshop.steps.filter(number=number).first()
    if step is None:
        raise Http404
    step.workshop = workshop
    if "remove" in request.POST:
        attempts.act(request, _("The step is taken out."), lambda: actions.remove_step(step=step, user=user))
        return redirect("workshops:lead", reference)
    initial = {name: getattr(step, name) for name in ("title", "instruction", "help", "minutes")}
    lines = {"lanes": "\n".join(step.lanes), "events": "\n".join(step.settings.get("events", []))}
    form = StepForm(attempts.typed(request), initial=initial | lines)
    if attempts.attempt(form, lambda: save_step(step, user, form)):
        messages.success(request, _("It is saved."))
        return redirect("workshops:lead", reference)
    context = {"workshop": workshop, "step": step, "form": form}
    return render(request, "workshops/steps/step.html", context, status=attempts.status_of(form))


def save_step(step: Step, user: User, form: StepForm) -> None:
    data = form.cleaned_data
    lanes = form.list_lanes()
    if step.began_at is not None and len(lanes) < len(step.lanes):
        raise NotPossible(_("Cards stand in these columns: rename them or add others, and take none out."))
    words = {name: data[name] for name in ("title", "instruction", "help", "minutes")}
    settings = {**step.settings, "events": form.list_events()} if "events" in form.data else step.settings
    actions.change_step(step=step, user=user, lanes=lanes, settings=settings, **words)
