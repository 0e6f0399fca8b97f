"""Enter a consultation by private link, by a printed access code or by joining it."""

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

from boucle.foundation.core import form_pages, page_cache, tokens
from boucle.foundation.core.errors import ThrottledError
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import actions
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots import codes, cookies, queries
from boucle.together.consultations.ballots.actions import answers, participants
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation, Group, Participant
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import emails
from boucle.together.consultations.views import layout

CODE_SIGNER = tokens.TokenSigner("boucle.consultations.join")


def _generate_signed_code() -> str:
    """Return a new signed access code for the join form. The signature stops visitors from choosing their own."""
    return CODE_SIGNER.sign(codes.generate_code())


class JoinForm(forms.Form):
    drawn = forms.CharField(widget=forms.HiddenInput, initial=_generate_signed_code, required=False)
    group_id = forms.ChoiceField(
        label=gettext_lazy("You answer as"),
        widget=forms.RadioSelect,
        error_messages={
            "required": gettext_lazy("Choose the group that is closest to you."),
            "invalid_choice": gettext_lazy("Choose among the groups that are shown."),
        },
    )

    email = forms.EmailField(
        label=gettext_lazy("Your email address"),
        help_text=gettext_lazy(
            "Your code will be sent here: one response per address. It is never shown with your answers."
        ),
        error_messages={
            "required": gettext_lazy("Enter the email address to send your code to."),
            "invalid": gettext_lazy("This email address is not valid: check it."),
        },
    )

    def __init__(self, *args: Any, groups: Sequence[Group], by_email: bool = False, **options: Any) -> None:
        super().__init__(*args, **options)
        self.groups = {str(group.pk): group for group in groups}
        field = self.fields["group_id"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [(key, group.name) for key, group in self.groups.items()]
        if not groups:
            del self.fields["group_id"]
        if not by_email:
            del self.fields["email"]

    def clean_drawn(self) -> str:
        return CODE_SIGNER.unsign(self.cleaned_data["drawn"])

    def group(self) -> Group | None:
        return self.groups.get(self.cleaned_data.get("group_id", ""))


class LostLinkForm(forms.Form):
    email = forms.EmailField(
        label=gettext_lazy("Your email address"),
        help_text=gettext_lazy("The one your invitation was sent to."),
        error_messages={
            "required": gettext_lazy("Enter the address your invitation was sent to."),
            "invalid": gettext_lazy("This email address is not valid: check it."),
        },
    )


@never_cache
@require_http_methods(["GET", "HEAD"])
@base.participant_required
def participant_home(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Show what the participant has to do now.

    If the round has a single, unanswered question, redirect to that question. Show the overview instead if the round
    has an introduction, if statements can be proposed, or if the participant missed the first round.
    """
    round_ = consultations_queries.find_open_round(participant.consultation)
    if round_ is None or participant.consultation.has_ended or participant.consultation.method == Method.OPINIONS:
        return base.render_overview(request, participant, code)
    if participant.consultation.method == Method.CONSENT:
        return redirect("consultations:consent_part", code)
    progress = queries.load_progress(participant, round_)
    needs_overview = (
        round_.introduction
        or base.is_late_newcomer(participant, round_)
        or participant.consultation.is_open_to_statements
    )
    if progress.has_single_question and not progress.done and not needs_overview:
        return redirect(_get_single_item_url(progress, code))
    return base.render_overview(request, participant, code, progress=progress)


def _get_single_item_url(progress: queries.BallotProgress, code: str) -> str:
    if progress.options:
        return reverse("consultations:ballot", args=[code])
    return reverse("consultations:answer", args=[code, progress.lines[0].item.number])


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_consultation(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Join a consultation without an invitation. The new access code is shown once, or emailed."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    joined_code = cookies.find_joined_code(request, consultation)
    is_resubmitted = bool(joined_code) and CODE_SIGNER.unsign(request.POST.get("drawn", "")) == joined_code
    if joined_code and not consultation.is_over and not is_resubmitted:
        return page_cache.mark_private(
            render(request, "consultations/participate/joined.html", {"row": consultation, "code": joined_code})
        )
    groups = list(consultation.groups.all())
    by_email = consultation.access == Access.MAIL
    submitted = (
        request.POST if request.method == "POST" and ("drawn" in request.POST or not (groups or by_email)) else None
    )
    form = JoinForm(submitted, groups=groups, by_email=by_email)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _join_and_respond(request, consultation, form),
        next_url=page_cache.mark_private,
        template="consultations/participate/join.html",
        row=consultation,
        may_join=consultation.access != Access.PANEL and not consultation.is_over,
    )


def _join_and_respond(request: HttpRequest, consultation: Consultation, form: JoinForm) -> HttpResponse:
    if not actions.consume_join_quota(request):
        raise ThrottledError(_("Too many people have joined from your network this hour. Try again in an hour."))
    if consultation.access == Access.MAIL:
        panel_actions.sign_up(consultation=consultation, email=form.cleaned_data["email"], group=form.group())
        return render(request, "consultations/participate/email_sent.html", {"row": consultation})
    _participant, code = answers.join_consultation(
        consultation=consultation, group=form.group(), code=form.cleaned_data["drawn"]
    )
    response = redirect("consultations:link", code)
    cookies.set_code_cookies(request, response, consultation, code)
    return response


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def request_new_link(request: HttpRequest) -> HttpResponseBase:
    """Email a new private link to an invited address. The response is the same whether it is known or not."""

    def resend(data: dict[str, Any]) -> None:
        if not actions.consume_join_quota(request):
            raise ThrottledError(
                _("Too many links have been requested from your network this hour. Try again in an hour.")
            )
        emails.resend_links(email=data["email"])

    response = form_pages.form_page(
        request,
        LostLinkForm,
        save=resend,
        next_url=lambda _none: render(request, "consultations/participate/email_sent.html", {"row": None}),
        template="consultations/participate/lost_link.html",
    )
    return page_cache.mark_private(response)


@never_cache
@require_http_methods(["POST"])
def merge_codes(request: HttpRequest, code: str) -> HttpResponseBase:
    """Link an earlier access code to this one, so that both lead to the same answers."""
    submitted = request.POST.get("code", "")
    try:
        participant = participants.merge_codes(code=code, former=submitted)
    except NotAllowedError as error:
        panellist = consultations_queries.find_panellist_by_code(code)
        if panellist is None:
            return page_cache.mark_private(base.render_invalid_code(request, code, str(error)))
        return page_cache.mark_private(base.render_already_answered(request, code, message=str(error), status=422))
    response = redirect("consultations:take_part", code)
    cookies.set_code_cookies(request, response, participant.consultation, code)
    return page_cache.mark_private(response)


@never_cache
@require_http_methods(["GET", "HEAD"])
@base.participant_required
def show_access_code(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Show the participant's access code and link, to write down, print or scan."""
    consultation = layout.set_page_context(request, participant.consultation)
    url = build_shared_url(request, reverse("consultations:take_part", args=[code]))
    context = {"row": consultation, "code": codes.format_code(codes.normalize_code(code)), "url": url}
    return render(request, "consultations/participate/link.html", context)
