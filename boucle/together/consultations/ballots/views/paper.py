"""Keyboard-only entry of paper ballots."""

import re
from collections.abc import Callable
from typing import Any

from django import forms
from django.http import HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.ballots.actions import paper
from boucle.together.consultations.enums import AGREE, DISAGREE, PASS, Access, ItemType
from boucle.together.consultations.models import Consultation, Item, Round
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.panel.views import GroupField
from boucle.together.consultations.views.facilitate import layout

VOTE_ALIASES = {
    **dict.fromkeys(("1", "+", "o", "oui", "y", "yes", "a", "x"), AGREE),
    **dict.fromkeys(("0", "=", "b", "blanc", "p", "pass"), PASS),
    **dict.fromkeys(("-1", "-", "−", "n", "non", "no", "d"), DISAGREE),
}
TICK_ALIASES = frozenset({"x", "v", "oui", "yes"})
HINTS = {
    ItemType.SCALE: gettext_lazy("The circled number; blank for no opinion."),
    ItemType.ESTIMATE: gettext_lazy("Lowest, most likely, highest: 2 3 6."),
    ItemType.CHOICE: gettext_lazy("The ticked numbers: 1 3."),
    ItemType.RANKING: gettext_lazy("The numbers of the lines, from the first to the last: 3 1 2."),
    ItemType.PLACEMENT: gettext_lazy("Across, then up, from -100 to 100: 40 -20."),
    ItemType.STATEMENT: gettext_lazy("+ agrees, - disagrees, 0 passes."),
    ItemType.PROPOSAL: gettext_lazy("+ agrees, - disagrees, 0 passes."),
    ItemType.OPTION: gettext_lazy("Dots, points or a rank; x for a cross."),
}


def _split_input(text: str) -> list[str]:
    return [part for part in re.split(r"[\s;/]+", text.strip()) if part]


def _parse_estimate(text: str) -> dict[str, str]:
    return dict(zip(("low", "best", "high"), _split_input(text), strict=False))


def _parse_option_indexes(text: str) -> list[Any]:
    return [int(part) - 1 if part.isascii() and part.isdigit() else part for part in _split_input(text)]


def _parse_vote(text: str) -> Any:
    return VOTE_ALIASES.get(text.lower(), text)


def _parse_amount(text: str) -> Any:
    return 1 if text.lower() in TICK_ALIASES else text


PARSERS: dict[ItemType, Callable[[str], Any]] = {
    ItemType.ESTIMATE: _parse_estimate,
    ItemType.CHOICE: _parse_option_indexes,
    ItemType.RANKING: _parse_option_indexes,
    ItemType.PLACEMENT: _split_input,
    ItemType.STATEMENT: _parse_vote,
    ItemType.PROPOSAL: _parse_vote,
    ItemType.OPTION: _parse_amount,
}


class PaperBallotForm(forms.Form):
    code = forms.CharField(
        label=gettext_lazy("Code on the letter"),
        max_length=40,
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters"}),
    )
    group = GroupField()
    replaces = forms.BooleanField(
        label=gettext_lazy("Replaces this code’s previous answers"),
        help_text=gettext_lazy("The paper ballot is the one that counts."),
        required=False,
    )

    def __init__(self, *args: Any, consultation: Consultation, items: list[Item], **options: Any) -> None:
        super().__init__(*args, **options)
        self.consultation = consultation
        self.items = items
        is_public = consultation.access != Access.PANEL
        self.fields["code"].required = not is_public
        self.fields["code"].help_text = _("Leave blank for an anonymous ballot.") if is_public else ""
        self.fields["code"].error_messages["required"] = _("Enter the code on your invitation.")
        field = self.fields["group"]
        assert isinstance(field, GroupField)
        field.queryset = consultation.groups.all()
        if not is_public or not field.queryset:
            del self.fields["group"]
        if not self.is_bound:
            self.fields["code"].widget.attrs["autofocus"] = True  # entry without a mouse
        for item in items:
            self.fields[f"item_{item.number}"] = _build_answer_field(item)

    def answers(self) -> list[dict[str, Any]]:
        return [
            {"field": self[f"item_{item.number}"], "options": item.settings.get("options", [])} for item in self.items
        ]

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        for item in self.items:
            name = f"item_{item.number}"
            try:
                data[name] = parse_paper_answer(item, data.get(name, ""))
            except NotAllowedError as error:
                self.add_error(name, str(error))
        return data

    def get_values(self) -> dict[Item, Any]:
        return {item: self.cleaned_data[f"item_{item.number}"] for item in self.items}


def _build_answer_field(item: Item) -> forms.CharField:
    is_open = item.type == ItemType.OPEN
    widget = forms.Textarea(attrs={"rows": 3}) if is_open else forms.TextInput(attrs={"autocomplete": "off"})
    hint = HINTS.get(ItemType(item.type), "")
    return forms.CharField(label=f"{item.number}. {item.text}", help_text=hint, required=False, widget=widget)


def parse_paper_answer(item: Item, text: str) -> Any:
    if not text.strip():
        return None
    parser = PARSERS.get(ItemType(item.type))
    return validators.clean_value(item, parser(text.strip()) if parser else text)


@member_view("GET", "POST")
def enter_paper_ballot(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Enter paper ballots one after another."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    round_ = queries.find_open_round(consultation)
    if round_ is None:
        return layout.render_page(
            request, consultation, "facilitate/paper", {"form": None}, status=409 if request.method == "POST" else 200
        )
    items = queries.list_round_items(round_)
    form = PaperBallotForm(form_pages.get_post_data(request), consultation=consultation, items=items)

    def save(data: dict[str, Any]) -> str:
        _record_from_form(round_, user, form)
        count = turnout.count_turnout(consultation, round_).on_paper
        message = ngettext("Counted: %(count)s paper ballot so far.", "Counted: %(count)s paper ballots so far.", count)
        return message % {"count": count}

    return layout.form_page(
        request,
        consultation,
        "facilitate/paper",
        form,
        save=save,
        success=str,
        next_route="paper",
        current_round=round_,
    )


def _record_from_form(round_: Round, user: Any, form: PaperBallotForm) -> None:
    options = {name: value for name, value in form.cleaned_data.items() if name in ("code", "group", "replaces")}
    paper.record_paper_ballot(round=round_, user=user, answers=form.get_values(), **options)
