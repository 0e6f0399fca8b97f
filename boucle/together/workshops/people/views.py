"""The pages of participants: a code, a nickname, then the step under way."""

from collections.abc import Callable
from typing import Any
from uuid import uuid4

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.core import clock, ready
from boucle.foundation.core.fields import MailField
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.live import views as live
from boucle.foundation.situations.views import standing
from boucle.together.workshops import rules
from boucle.together.workshops.cards import actions as card_actions
from boucle.together.workshops.cards import marks
from boucle.together.workshops.cards.views import read_key
from boucle.together.workshops.enums import Answer, Need, Stage, Suits
from boucle.together.workshops.forms import read_typed_number
from boucle.together.workshops.meeting import dates
from boucle.together.workshops.models import Card, Participant, Step, Workshop
from boucle.together.workshops.people import device, joining
from boucle.together.workshops.results import following
from boucle.together.workshops.steps import board, showing

REFUSED = 422


class JoinForm(forms.Form):
    nickname = forms.CharField(
        label=gettext_lazy("Your nickname"),
        help_text=gettext_lazy("Your cards carry it. It need not be your name."),
        max_length=joining.LONGEST_NICKNAME,
        widget=forms.TextInput(attrs={"autocomplete": "nickname"}),
        error_messages={"required": gettext_lazy("Choose a nickname: your cards carry it.")},
    )
    role = forms.CharField(
        label=gettext_lazy("You are here as"),
        help_text=gettext_lazy("Resident, nurse, fire brigade… It shows who is missing."),
        max_length=joining.LONGEST_ROLE,
        required=False,
    )
    is_remote = forms.BooleanField(label=gettext_lazy("I take part from elsewhere"), required=False)
    email = MailField(
        label=gettext_lazy("Your e-mail address"),
        help_text=gettext_lazy("To hear of the date, and of what came out. Nobody sees it here."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    needs = forms.MultipleChoiceField(
        label=gettext_lazy("To come, I need"),
        help_text=gettext_lazy("Whoever prepares the workshop sees how many people need it, not who."),
        choices=Need.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )


def find_workshop_or_404(request: HttpRequest, code: str) -> Workshop:
    workshop = joining.find_by_code(code)
    if workshop is None:
        raise Http404
    standing.dress(request, workshop.contribution.territory)
    return workshop


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def type_code(request: HttpRequest) -> HttpResponseBase:
    """For whoever reads the code on the wall."""
    typed = request.POST.get("code", "")
    workshop = joining.find_by_code(typed)
    if workshop is not None:
        return redirect("workshops:take_part", workshop.code)
    sentence = ""
    if request.method == "POST":
        sentence = _("No workshop has this code. It has four signs, such as K7Q2: look at the wall once more.")
    context = {"typed": typed[:20], "sentence": sentence}
    return render(request, "workshops/people/type_code.html", context, status=REFUSED if sentence else 200)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def take_part(request: HttpRequest, code: str) -> HttpResponseBase:
    """Joins, then shows the step under way."""
    workshop = find_workshop_or_404(request, code)
    participant = device.find_own(request, workshop)
    if participant is not None:
        return ready.private(show_step(request, workshop, participant))
    form = JoinForm(attempts.typed(request))
    joined: list[str] = []
    if attempts.attempt(form, lambda: joined.append(joining.join_workshop(workshop=workshop, **form.cleaned_data)[1])):
        response = redirect("workshops:take_part", workshop.code)
        device.remember(response, workshop, joined[0])
        return response
    context = {"workshop": workshop, "form": form}
    return render(request, "workshops/people/join.html", context, status=attempts.status_of(form))


def show_step(request: HttpRequest, workshop: Workshop, participant: Participant) -> HttpResponse:
    """The step under way, or another one that has begun, for whoever was absent (`?step=`)."""
    whole = board.read_board(workshop)
    asked = request.GET.get("step", "")
    step = whole.step(int(asked)) if asked.isascii() and asked.isdigit() else whole.current
    if step is None or step.began_at is None:
        step = whole.current
    context = {
        "workshop": workshop,
        "participant": participant,
        "form_key": uuid4(),
        **showing.describe_step(whole, step, participant),
    }
    to_come = [each for each in dates.list_answers(workshop, participant) if each.date.starts_at > clock.now()]
    context |= {"dates": to_come, "suits": Suits.choices[::-1]}
    if workshop.stage == Stage.ENDED:
        context["followed"] = following.follow_cards(whole, participant)
    return render(request, "workshops/people/step.html", context)


def for_participant(act: Callable[[HttpRequest, Step, Participant], object]) -> Callable[..., HttpResponseBase]:
    """A button of a participant: done, the page is shown again; a refusal is said, and what was typed stays."""

    @never_cache
    @require_POST
    def view(request: HttpRequest, code: str) -> HttpResponseBase:
        workshop = find_workshop_or_404(request, code)
        participant = device.find_own(request, workshop)
        if participant is None:
            return redirect("workshops:take_part", workshop.code)
        step = workshop.steps.filter(number=read_typed_number(request, "step")).first()
        if step is None:
            raise Http404
        step.workshop = workshop
        is_script = live.is_background_write(request)
        try:
            act(request, step, participant)
        except NotPossible as refusal:
            if is_script:
                return live.acknowledge(str(refusal))
            return refuse_participant(request, workshop, str(refusal))
        return live.acknowledge() if is_script else redirect(f"{request.path.rsplit('/', 2)[0]}/?step={step.number}")

    return view


def refuse_participant(request: HttpRequest, workshop: Workshop, sentence: str) -> HttpResponse:
    """What was typed is shown again, to be copied or sent once more."""
    context = {"workshop": workshop, "sentence": sentence, "typed": request.POST.get("text", "")}
    return ready.private(render(request, "workshops/people/refused.html", context, status=REFUSED))


def find_card_or_404(step: Step, number: int) -> Card:
    card = Card.objects.filter(step__workshop=step.workshop_id, pk=number).select_related("step__workshop").first()
    if card is None:
        raise Http404
    return card


@for_participant
def write(request: HttpRequest, step: Step, participant: Participant) -> None:
    """A card, or an own one in other words."""
    text, number = request.POST.get("text", ""), read_typed_number(request, "card")
    if number:
        card_actions.change_words(card=find_card_or_404(step, number), text=text, author=participant)
        return
    origin = read_typed_number(request, "origin")
    origins = [find_card_or_404(step, origin)] if origin else []
    lane = read_typed_number(request, "lane")
    card_actions.write_card(
        step=step, text=text, lane=lane, author=participant, origins=origins, form_key=read_key(request)
    )


@for_participant
def place_dots(request: HttpRequest, step: Step, participant: Participant) -> None:
    dots: dict[Card, int] = {}
    for name in request.POST:
        number = name.removeprefix("dots_")
        if name.startswith("dots_") and number.isascii() and number.isdigit():
            dots[find_card_or_404(step, int(number))] = read_typed_number(request, name)
    marks.place_dots(step=step, participant=participant, dots=dots)


@for_participant
def answer_proposal(request: HttpRequest, step: Step, participant: Participant) -> None:
    typed = request.POST.get("answer", "")
    answers: dict[str, Answer] = {str(answer.value): answer for answer in Answer}
    if typed not in answers:
        raise NotPossible(_("Choose an answer."))
    marks.answer_proposal(
        step=step,
        participant=participant,
        card=find_card_or_404(step, read_typed_number(request, "card")),
        answer=answers[typed],
        reason=request.POST.get("reason", ""),
    )


@for_participant
def place_on_plane(request: HttpRequest, step: Step, participant: Participant) -> None:
    card = find_card_or_404(step, read_typed_number(request, "card"))
    x, y = read_typed_number(request, "x", 50), read_typed_number(request, "y", 50)
    marks.place_on_plane(step=step, participant=participant, card=card, x=x, y=y)


@never_cache
@require_POST
def leave_page(request: HttpRequest, code: str) -> HttpResponseBase:
    workshop = find_workshop_or_404(request, code)
    participant = device.find_own(request, workshop)
    if participant is not None:
        joining.leave_workshop(participant=participant)
    return render(request, "workshops/people/left.html", {"workshop": workshop})


@never_cache
@require_safe
def show_screen(request: HttpRequest, code: str) -> HttpResponse:
    """For the wall: read at eight metres, it follows the workshop by itself."""
    workshop = find_workshop_or_404(request, code)
    whole = board.read_board(workshop)
    if workshop.stage == Stage.ENDED and not (
        workshop.has_public_report or rules.can_facilitate(workshop, request.user)
    ):
        # Four characters on a wall must not open a private board for ever.
        return render(request, "workshops/results/workshop.html", {"workshop": workshop})
    context: dict[str, Any] = {"workshop": workshop, **showing.describe_step(whole, whole.current, None)}
    context["address"] = request.build_absolute_uri(f"/w/{workshop.code}/")
    context["in_room"], context["remote"] = board.count_present(workshop)
    return ready.private(render(request, "workshops/people/screen.html", context))
