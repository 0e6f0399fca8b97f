"""Participants' pages: enter a code, join, then follow the current step."""

from collections.abc import Callable
from functools import wraps
from typing import Any
from uuid import uuid4

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.core import clock, page_cache
from boucle.foundation.core.fields import EmailField
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.live import views as live_views
from boucle.foundation.situations.views import layout
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import cards, marks
from boucle.together.workshops.cards.views import get_form_key
from boucle.together.workshops.enums import AccessNeed, ConsentAnswer, DateAnswer, Stage
from boucle.together.workshops.meeting import dates
from boucle.together.workshops.models import Card, Participant, Step, Workshop
from boucle.together.workshops.people import actions, cookies
from boucle.together.workshops.results import outcomes
from boucle.together.workshops.steps import board
from boucle.together.workshops.steps import context as steps_context


class JoinForm(forms.Form):
    nickname = forms.CharField(
        label=gettext_lazy("Your nickname"),
        help_text=gettext_lazy("Your cards carry it. It need not be your name."),
        max_length=actions.MAX_NICKNAME_LENGTH,
        widget=forms.TextInput(attrs={"autocomplete": "nickname"}),
        error_messages={"required": gettext_lazy("Choose a nickname: your cards carry it.")},
    )
    role = forms.CharField(
        label=gettext_lazy("You are here as"),
        help_text=gettext_lazy("Resident, nurse, fire brigade… It shows who is missing."),
        max_length=actions.MAX_ROLE_LENGTH,
        required=False,
    )
    is_remote = forms.BooleanField(label=gettext_lazy("I take part from elsewhere"), required=False)
    email = EmailField(
        label=gettext_lazy("Your email address"),
        help_text=gettext_lazy("To hear of the date, and of what came out. Nobody sees it here."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    needs = forms.MultipleChoiceField(
        label=gettext_lazy("To come, I need"),
        help_text=gettext_lazy("Whoever prepares the workshop sees how many people need it, not who."),
        choices=AccessNeed.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )


def get_workshop_or_404(request: HttpRequest, code: str) -> Workshop:
    workshop = actions.find_workshop_by_code(code)
    if workshop is None:
        raise Http404
    layout.set_nearest_page_context(request, workshop.contribution.territory)
    return workshop


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def enter_code(request: HttpRequest) -> HttpResponseBase:
    """Enter a workshop's code."""
    value = request.POST.get("code", "")
    workshop = actions.find_workshop_by_code(value)
    if workshop is not None:
        return redirect("workshops:take_part", workshop.code)
    message = ""
    if request.method == "POST":
        message = _("No workshop has this code. It has four characters, such as K7Q2: look at the wall once more.")
    context = {"submitted_text": value[:20], "error_message": message}
    return render(request, "workshops/people/enter_code.html", context, status=422 if message else 200)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def take_part(request: HttpRequest, code: str) -> HttpResponseBase:
    """Join a workshop, then show its current step."""
    workshop = get_workshop_or_404(request, code)
    participant = cookies.resume_from_cookie(request, workshop)
    if participant is not None:
        return page_cache.mark_private(_render_step(request, workshop, participant))
    form = JoinForm(form_actions.get_post_data(request))
    joined: list[str] = []
    if form_actions.run_form_action(
        form, lambda: joined.append(actions.join_workshop(workshop=workshop, **form.cleaned_data)[1])
    ):
        response = redirect("workshops:take_part", workshop.code)
        cookies.set_participant_cookie(response, workshop, joined[0])
        return response
    context = {"workshop": workshop, "form": form}
    return render(request, "workshops/people/join.html", context, status=form_actions.get_form_status(form))


def _render_step(request: HttpRequest, workshop: Workshop, participant: Participant) -> HttpResponse:
    workshop_board = board.load_board(workshop)
    number = parse_int(request.GET.get("step"), None)
    step = workshop_board.current if number is None else workshop_board.find_step(number)
    if step is None or step.began_at is None:
        step = workshop_board.current
    context = {
        "workshop": workshop,
        "participant": participant,
        "form_key": uuid4(),
        **steps_context.build_step_context(workshop_board, step, participant),
    }
    upcoming = [tally for tally in dates.list_date_tallies(workshop, participant) if tally.date.starts_at > clock.now()]
    context |= {"dates": upcoming, "suits": DateAnswer.choices[::-1]}
    if workshop.stage == Stage.ENDED:
        context["followed"] = outcomes.list_card_outcomes(workshop_board, participant)
    return render(request, "workshops/people/step.html", context)


def _participant_action(act: Callable[[HttpRequest, Step, Participant], object]) -> Callable[..., HttpResponseBase]:
    """Decorate a participant's action as a POST view that redirects on success and shows any error."""

    @wraps(act)
    @never_cache
    @require_POST
    def view(request: HttpRequest, code: str) -> HttpResponseBase:
        workshop = get_workshop_or_404(request, code)
        participant = cookies.resume_from_cookie(request, workshop)
        if participant is None:
            return redirect("workshops:take_part", workshop.code)
        step = get_object_or_404(workshop.steps, number=get_post_int(request, "step"))
        is_background = live_views.is_background_write(request)
        try:
            act(request, step, participant)
        except NotAllowedError as error:
            if is_background:
                return live_views.acknowledge(str(error))
            return _render_error(request, workshop, str(error))
        return (
            live_views.acknowledge()
            if is_background
            else redirect(f"{request.path.rsplit('/', 2)[0]}/?step={step.number}")
        )

    return view


def _render_error(request: HttpRequest, workshop: Workshop, message: str) -> HttpResponse:
    """Show the error with the submitted text, so that it is not lost."""
    context = {"workshop": workshop, "error_message": message, "submitted_text": request.POST.get("text", "")}
    return page_cache.mark_private(render(request, "workshops/people/error.html", context, status=422))


def _get_card_or_404(step: Step, number: int) -> Card:
    return get_object_or_404(Card.objects.select_related("step__workshop"), step__workshop=step.workshop_id, pk=number)


@_participant_action
def save_card(request: HttpRequest, step: Step, participant: Participant) -> None:
    """Create a card, or edit one of the participant's own."""
    text, number = request.POST.get("text", ""), get_post_int(request, "card")
    if number:
        cards.update_card_text(card=_get_card_or_404(step, number), text=text, author=participant)
        return
    origin = get_post_int(request, "origin")
    origins = [_get_card_or_404(step, origin)] if origin else []
    lane = get_post_int(request, "lane")
    cards.create_card(
        step=step, text=text, lane=lane, author=participant, origins=origins, form_key=get_form_key(request)
    )


@_participant_action
def place_dots(request: HttpRequest, step: Step, participant: Participant) -> None:
    """Place the participant's dots."""
    dots: dict[Card, int] = {}
    for name in request.POST:
        number = name.removeprefix("dots_")
        if name.startswith("dots_") and number.isascii() and number.isdigit():
            dots[_get_card_or_404(step, int(number))] = get_post_int(request, name)
    marks.place_dots(step=step, participant=participant, dots=dots)


@_participant_action
def answer_proposal(request: HttpRequest, step: Step, participant: Participant) -> None:
    """Answer a proposal with yes, no objection or an objection."""
    value = request.POST.get("answer", "")
    answers: dict[str, ConsentAnswer] = {str(answer.value): answer for answer in ConsentAnswer}
    if value not in answers:
        raise NotAllowedError(_("Choose an answer."))
    marks.answer_proposal(
        step=step,
        participant=participant,
        card=_get_card_or_404(step, get_post_int(request, "card")),
        answer=answers[value],
        reason=request.POST.get("reason", ""),
    )


@_participant_action
def place_on_plane(request: HttpRequest, step: Step, participant: Participant) -> None:
    """Place a card on the two axes."""
    card = _get_card_or_404(step, get_post_int(request, "card"))
    x, y = get_post_int(request, "x", 50), get_post_int(request, "y", 50)
    marks.place_on_plane(step=step, participant=participant, card=card, x=x, y=y)


@never_cache
@require_POST
def leave_workshop(request: HttpRequest, code: str) -> HttpResponseBase:
    """Leave a workshop."""
    workshop = get_workshop_or_404(request, code)
    participant = cookies.resume_from_cookie(request, workshop)
    if participant is not None:
        actions.leave_workshop(participant=participant)
    return render(request, "workshops/people/left.html", {"workshop": workshop})


@never_cache
@require_safe
def projector_screen(request: HttpRequest, code: str) -> HttpResponse:
    """Show the current step for projection, updated live."""
    workshop = get_workshop_or_404(request, code)
    workshop_board = board.load_board(workshop)
    if workshop.stage == Stage.ENDED and not (
        workshop.has_public_report or rules.can_facilitate(workshop, request.user)
    ):
        # The four-character code was projected on a wall, so it must not open a private board once the workshop ends.
        return render(request, "workshops/results/workshop.html", {"workshop": workshop})
    context: dict[str, Any] = {
        "workshop": workshop,
        **steps_context.build_step_context(workshop_board, workshop_board.current, None),
    }
    context["address"] = request.build_absolute_uri(f"/w/{workshop.code}/")
    context["in_room"], context["remote"] = board.count_present(workshop)
    return page_cache.mark_private(render(request, "workshops/people/screen.html", context))
