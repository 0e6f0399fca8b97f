"""Plan, open, extend and close rounds, and close the consultation."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.lifecycle.rules import Principal
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.delphi import verdicts
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation, Item, Round
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.results import access
from boucle.together.consultations.rounds import actions, next_step
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.views.facilitate import layout


class LocalDateTimeField(forms.DateTimeField):
    def __init__(self, **options: Any) -> None:
        widget = forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M")
        super().__init__(required=False, widget=widget, **options)


class DeadlineForm(forms.Form):
    closes_at = LocalDateTimeField(
        label=gettext_lazy("Response deadline"), help_text=gettext_lazy("Leave blank to close it manually.")
    )

    def clean_closes_at(self) -> Any:
        deadline = self.cleaned_data["closes_at"]
        if deadline is not None and deadline <= clock.now():
            raise ValidationError(_("This end date has passed: choose a later one."))
        return deadline


class RoundForm(DeadlineForm):
    items = forms.MultipleChoiceField(
        label=gettext_lazy("Questions in this round"), widget=forms.CheckboxSelectMultiple
    )
    introduction = forms.CharField(
        label=gettext_lazy("Introductory text"),
        max_length=4000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    opens_at = LocalDateTimeField(
        label=gettext_lazy("Opens automatically on"), help_text=gettext_lazy("Leave blank to open it manually.")
    )
    field_order = ("items", "introduction", "opens_at", "closes_at")

    def __init__(self, *args: Any, items: Iterable[Item], **options: Any) -> None:
        super().__init__(*args, **options)
        self.rows = {str(item.pk): item for item in items}
        field = self.fields["items"]
        assert isinstance(field, forms.MultipleChoiceField)
        field.choices = [(key, f"{item.number}. {item.text}") for key, item in self.rows.items()]
        field.error_messages["required"] = _("A round must have at least one question.")

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        begins = data.get("opens_at")
        ends = data.get("closes_at")
        if begins and ends and ends <= begins:
            self.add_error("closes_at", _("A round ends after it begins."))
        return data

    def round_fields(self) -> dict[str, Any]:
        items = [item for key, item in self.rows.items() if key in self.cleaned_data["items"]]
        return {**self.cleaned_data, "items": items}


def _build_initial(round_: Round) -> dict[str, Any]:
    items = [str(pk) for pk in round_.asked.values_list("item", flat=True)]
    return {**forms.model_to_dict(round_, ["introduction", "opens_at", "closes_at"]), "items": items}


DEFAULT_DURATION = timedelta(days=14)
FAST_DURATION = timedelta(hours=24)


@member_view("GET", "POST")
def round_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List a consultation's rounds and plan the next one."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    all_rounds = list(consultation.rounds.all())
    planned = next((round_ for round_ in all_rounds if round_.opened_at is None), None)
    form = _build_round_form(consultation, all_rounds, planned, form_pages.get_post_data(request))
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save_round_from_form(consultation, user, planned, form),
        success=_("Your changes are saved."),
        next_url=lambda _saved: layout.redirect_to_route("rounds", consultation),
        render_form=lambda: _render_rounds(request, consultation, all_rounds, form),
    )


def _build_round_form(
    consultation: Consultation, all_rounds: list[Round], planned: Round | None, data: Any
) -> RoundForm:
    items = consultation.items.filter(is_withdrawn=False).order_by("number")
    if planned is not None:
        return RoundForm(data, items=items, initial=_build_initial(planned))
    proposed = [str(item.pk) for item in next_step.list_items_for_next_round(consultation, all_rounds)]
    return RoundForm(data, items=items, initial={"items": proposed, "closes_at": _get_default_deadline(consultation)})


def _get_default_deadline(consultation: Consultation) -> Any:
    end = timezone.localtime(clock.now() + (FAST_DURATION if consultation.is_fast else DEFAULT_DURATION))
    return end.replace(hour=18, minute=0, second=0, microsecond=0)


def _save_round_from_form(consultation: Consultation, user: Any, planned: Round | None, form: RoundForm) -> None:
    if planned is None:
        actions.plan_round(consultation=consultation, user=user, **form.round_fields())
    else:
        actions.update_round(round=planned, user=user, **form.round_fields())


def _render_rounds(
    request: HttpRequest, consultation: Consultation, all_rounds: list[Round], form: RoundForm, **extra: Any
) -> HttpResponse:
    current_round = next((round_ for round_ in all_rounds if round_.is_open), None)
    context = {
        "rounds": [round_ for round_ in all_rounds if round_.opened_at is not None],
        "planned": next((round_ for round_ in all_rounds if round_.opened_at is None), None),
        "current_round": current_round,
        "form": form,
        "end_form": DeadlineForm(initial={"closes_at": current_round.closes_at if current_round else None}),
        "people": turnout.get_display_turnout(consultation, current_round) if current_round else None,
        "unsent_rounds": ballots_queries.list_unsent(consultation),
        "on_paper": turnout.list_letter_recipients(consultation).count() if current_round else 0,
        "rule_description": rule_text.describe_rule(consultation) if consultation.rule_locked_at is None else [],
        "has_results": access.can_read_results(consultation, request) and access.has_closed_round(consultation),
        "stop_reason": verdicts.get_stop_reason(consultation)
        if current_round is None and not consultation.is_over
        else "",
        "can_plan": consultation.stage in (Stage.DRAFT, Stage.BETWEEN, Stage.OPEN),
        **extra,
    }

    return layout.render_page(request, consultation, "facilitate/rounds", context)


@member_view("POST")
def open_round(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Open a planned round."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    round_ = get_object_or_404(consultation.rounds, number=number)
    message = _("Round %(number)s is open.") % {"number": number}
    form_pages.run_with_message(request, message, lambda: actions.open_round(round=round_, by=Principal(user=user)))
    return layout.redirect_to_route("rounds", consultation)


@member_view("POST")
def extend_round(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Change the open round's deadline."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    round_ = get_object_or_404(consultation.rounds, number=number)
    form = DeadlineForm(request.POST)

    def render_form() -> HttpResponse:
        all_rounds = list(consultation.rounds.all())
        return _render_rounds(
            request, consultation, all_rounds, _build_round_form(consultation, all_rounds, None, None), end_form=form
        )

    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.extend_round(round=round_, user=user, **data),
        success=_("Your changes are saved."),
        next_url=lambda _saved: layout.redirect_to_route("rounds", consultation),
        render_form=render_form,
    )


@member_view("POST")
def close_round(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Close the open round."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    round_ = get_object_or_404(consultation.rounds, number=number)
    message = _("Round %(number)s is closed: it no longer accepts answers.") % {"number": number}
    form_pages.run_with_message(request, message, lambda: actions.close_round(round=round_, by=Principal(user=user)))
    return layout.redirect_to_route("rounds", consultation)


@member_view("GET", "POST")
def close_consultation(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Close the consultation and publish its results. Asks for confirmation, as it cannot be undone."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    if request.method == "POST":
        message = _("The consultation is closed: its results are public.")
        done = form_pages.run_with_message(
            request, message, lambda: actions.close_consultation(consultation=consultation, by=Principal(user=user))
        )
        return layout.redirect_to_route("facilitate" if done else "rounds", consultation)
    last = queries.find_last_round(consultation)
    return layout.render_page(
        request,
        consultation,
        "facilitate/close",
        {
            "people": turnout.get_display_turnout(consultation, last),
            "current_round": last,
            "unsent_rounds": ballots_queries.list_unsent(consultation),
        },
    )
