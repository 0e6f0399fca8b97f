"""Coming in: by the private link, by the code of a letter on paper, or by oneself."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.core import ready, tokens
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.together.consultations import rules
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation, Group, Voice
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import letters
from boucle.together.consultations.queries import finding
from boucle.together.consultations.sheets import actions as sheets_actions
from boucle.together.consultations.sheets import codes, device, holding, reading
from boucle.together.consultations.sheets import voices as sheets_voices
from boucle.together.consultations.views import frames

DRAWN = tokens.TokenSigner("boucle.consultations.join")


def draw_signed_code() -> str:
    """A code, signed: the same form sent twice makes one voice, and nobody chooses their own."""
    return DRAWN.sign(codes.make_code())


def read_signed_code(signed: str) -> str:
    """Empty when the form was not ours: another code is drawn."""
    return DRAWN.unsign(signed)


class JoinForm(forms.Form):
    drawn = forms.CharField(widget=forms.HiddenInput, initial=draw_signed_code, required=False)
    group_id = forms.ChoiceField(
        label=gettext_lazy("You answer as"),
        widget=forms.RadioSelect,
        error_messages={
            "required": gettext_lazy("Choose the family that is closest to you."),
            "invalid_choice": gettext_lazy("Choose among the families that are shown."),
        },
    )

    email = forms.EmailField(
        label=gettext_lazy("Your e-mail address"),
        help_text=gettext_lazy("Your code comes there: one address, one answer. It is never joined to what you say."),
        error_messages={
            "required": gettext_lazy("Give the address at which you want your code."),
            "invalid": gettext_lazy("This is not an e-mail address: look at it once more."),
        },
    )

    def __init__(self, *args: Any, groups: Sequence[Group], by_mail: bool = False, **options: Any) -> None:
        super().__init__(*args, **options)
        self.groups = {str(group.pk): group for group in groups}
        field = self.fields["group_id"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [(key, group.name) for key, group in self.groups.items()]
        if not groups:
            del self.fields["group_id"]
        if not by_mail:
            del self.fields["email"]

    def clean_drawn(self) -> str:
        return read_signed_code(self.cleaned_data["drawn"])

    def group(self) -> Group | None:
        return self.groups.get(self.cleaned_data.get("group_id", ""))


class LostForm(forms.Form):
    """An address, to get a new link."""

    email = forms.EmailField(
        label=gettext_lazy("Your e-mail address"),
        help_text=gettext_lazy("The one at which you were invited."),
        error_messages={
            "required": gettext_lazy("Give the address at which you were invited."),
            "invalid": gettext_lazy("This is not an e-mail address: look at it once more."),
        },
    )


REFUSED, TOO_MANY = 422, 429


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def type_code(request: HttpRequest) -> HttpResponseBase:
    """For whoever has a letter and no link."""
    typed = request.POST.get("code", "")
    signs = codes.read_code(typed)
    if signs:
        return redirect("consultations:take_part", codes.group_signs(signs))
    sentence = _("A code has twelve letters and digits, such as 7K4P-92QX-M3TD.") if request.method == "POST" else ""
    context = {"typed": typed[:40], "said": sentence}
    return render(request, "consultations/type_code.html", context, status=REFUSED if sentence else 200)


@never_cache
@require_http_methods(["GET", "HEAD"])
@holding.for_holder
def take_part(request: HttpRequest, voice: Voice, code: str) -> HttpResponseBase:
    """What the holder of a code has to do now; a single thing is shown at once, unless something is read first, or
    ideas are taken too."""
    round_ = finding.find_open_round(voice.consultation)
    if round_ is None or voice.consultation.has_ended or voice.consultation.method == Method.OPINIONS:
        return holding.show_sheet(request, voice, code)
    if voice.consultation.method == Method.CONSENT:
        return redirect("consultations:consent_part", code)
    filled = reading.read_sheet(voice, round_)
    has_more = round_.introduction or holding.is_new_voice(voice, round_) or voice.consultation.is_open_to_statements
    if filled.is_one and not filled.done and not has_more:
        return redirect(find_only_page(filled, code))
    return holding.show_sheet(request, voice, code, filled=filled)


def find_only_page(filled: reading.FilledSheet, code: str) -> str:
    if filled.options:
        return reverse("consultations:ballot", args=[code])
    return reverse("consultations:answer", args=[code, filled.lines[0].item.number])


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_page(request: HttpRequest, reference: str) -> HttpResponseBase:
    """For whoever comes by themselves: a POST draws their code and shows it once, or sends it by mail."""
    consultation = frames.dress_consultation(request, frames.find_public_or_404(reference))
    mine = device.find_joined_code(request, consultation)
    is_sent_twice = bool(mine) and read_signed_code(request.POST.get("drawn", "")) == mine
    if mine and not consultation.is_over and not is_sent_twice:
        return ready.private(
            render(request, "consultations/participate/joined.html", {"row": consultation, "code": mine})
        )
    groups, by_mail = list(consultation.groups.all()), consultation.access == Access.MAIL
    typed = request.POST if request.method == "POST" and ("drawn" in request.POST or not (groups or by_mail)) else None
    form = JoinForm(typed, groups=groups, by_mail=by_mail)
    if typed is None:
        return show_join_form(request, consultation, form)
    if not form.is_valid():
        return show_join_form(request, consultation, form, status=REFUSED)
    if not rules.may_join(request):
        form.add_error(None, _("A great many people joined from your network this hour. Try again in an hour."))
        return show_join_form(request, consultation, form, status=TOO_MANY)
    try:
        return show_new_code(request, consultation, form)
    except NotPossible as refusal:
        form.add_error(None, str(refusal))
        return show_join_form(request, consultation, form, status=409)


def show_new_code(request: HttpRequest, consultation: Consultation, form: JoinForm) -> HttpResponseBase:
    if consultation.access == Access.MAIL:
        panel_actions.sign_up(consultation=consultation, email=form.cleaned_data["email"], group=form.group())
        return ready.private(render(request, "consultations/participate/mailed.html", {"row": consultation}))
    _voice, code = sheets_actions.join_consultation(
        consultation=consultation, group=form.group(), code=form.cleaned_data["drawn"]
    )
    response = redirect("consultations:link", code)
    device.remember_code(request, response, consultation, code)
    return ready.private(response)


def show_join_form(
    request: HttpRequest, consultation: Consultation, form: JoinForm, *, status: int = 200
) -> HttpResponse:
    context = {
        "row": consultation,
        "form": form,
        "may_join": consultation.access != Access.PANEL and not consultation.is_over,
    }
    return render(request, "consultations/participate/join.html", context, status=status)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def ask_new_link(request: HttpRequest) -> HttpResponseBase:
    """A new link by mail, to whoever is invited by their address. The answer is the same for every address."""
    form = LostForm(request.POST if request.method == "POST" else None)
    status = 200
    if form.is_valid():
        if rules.may_join(request):
            letters.send_again(email=form.cleaned_data["email"])
            return ready.private(render(request, "consultations/participate/mailed.html", {"row": None}))
        form.add_error(None, _("A great many links were asked for from your network this hour. Try again in an hour."))
        status = TOO_MANY
    elif form.is_bound:
        status = REFUSED
    return ready.private(render(request, "consultations/participate/lost.html", {"form": form}, status=status))


@never_cache
@require_http_methods(["POST"])
def rejoin_page(request: HttpRequest, code: str) -> HttpResponseBase:
    """Somebody types a former code of theirs: from now on both lead to the same answers."""
    typed = request.POST.get("code", "")
    try:
        voice = sheets_voices.join_codes(code=code, former=typed)
    except NotPossible as refusal:
        panellist = finding.find_panellist_of_code(code)
        if panellist is None:
            return ready.private(holding.refuse_holder(request, code, str(refusal)))
        return ready.private(holding.say_already_answered(request, code, sentence=str(refusal), status=REFUSED))
    response = redirect("consultations:take_part", code)
    device.remember_code(request, response, voice.consultation, code)
    return ready.private(response)


@never_cache
@require_http_methods(["GET", "HEAD"])
@holding.for_holder
def show_code(request: HttpRequest, voice: Voice, code: str) -> HttpResponseBase:
    """The code to keep: to write down, to print, to scan with another telephone."""
    consultation = frames.dress_consultation(request, voice.consultation)
    address = request.build_absolute_uri(reverse("consultations:take_part", args=[code]))
    context = {"row": consultation, "code": codes.group_signs(codes.read_code(code)), "address": address}
    return render(request, "consultations/participate/link.html", context)
