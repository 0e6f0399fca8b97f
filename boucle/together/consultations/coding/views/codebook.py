"""Views to edit the codebook, derive items and choose quotes."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import IdField, LineField, textarea
from boucle.foundation.core.forms import CommandForm, ModelForm
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.coding import queries
from boucle.together.consultations.coding.actions import codebook as codebook_actions
from boucle.together.consultations.coding.queries import QuoteCandidate
from boucle.together.consultations.delphi.labels import format_number, format_share
from boucle.together.consultations.enums import Method, Side
from boucle.together.consultations.models import Code, Consultation, Item
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.consultations.views.facilitate import layout


class CodebookCommandForm(CommandForm):
    email = LineField()
    key = IdField()


class CodeForm(ModelForm):
    class Meta(ModelForm.Meta):
        model = Code
        fields = ("label", "definition", "facet")
        labels = {
            "label": gettext_lazy("Code"),
            "definition": gettext_lazy("Definition: inclusions and exclusions"),
            "facet": gettext_lazy("Facet"),
        }
        help_texts = {
            "label": gettext_lazy("A few words that sum up the idea: “visits before a power cut”."),
            "definition": gettext_lazy("Two coders who read it put the same answers under it."),
            "facet": gettext_lazy("The code’s category: who, what, when, obstacle…"),
        }
        widgets = {"definition": textarea(3)}


class ItemForm(forms.Form):
    text = forms.CharField(
        label=gettext_lazy("The proposal everybody will rate"),
        help_text=gettext_lazy(
            "One idea in one sentence, without “and”: whoever agrees with half of it cannot answer."
        ),
        max_length=600,
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    codes = forms.ModelMultipleChoiceField(
        label=gettext_lazy("Source codes"),
        queryset=Code.objects.none(),
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": gettext_lazy("Choose the codes that the item comes from.")},
    )

    def __init__(self, *args: Any, codes: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["codes"]
        assert isinstance(field, forms.ModelMultipleChoiceField)
        field.queryset = codes


def _parse_quotes(
    data: Mapping[str, str], candidates: Iterable[QuoteCandidate]
) -> list[codebook_actions.QuotedPassage]:
    return [
        _parse_quote(data, quote_candidate)
        for quote_candidate in candidates
        if data.get(f"shown-{quote_candidate.answer.pk.hex}")
    ]


def _parse_quote(data: Mapping[str, str], candidate: QuoteCandidate) -> codebook_actions.QuotedPassage:
    key = candidate.answer.pk.hex
    side = data.get(f"side-{key}", Side.NONE)
    count = data.get(f"said-{key}", "")
    return codebook_actions.QuotedPassage(
        answer=candidate.answer.pk,
        text=data.get(f"text-{key}", ""),
        side=Side(side) if side in Side.values else Side.NONE,
        count=min(parse_int(count, 1), 10_000),
    )


@dataclass(frozen=True)
class CoderAgreement:
    name: str
    uses: list[tuple[str, int]]  # (coder letter, count)
    percent: str
    kappa: str
    alpha: str


@member_view("GET", "POST")
def codebook(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show and edit the codebook, with coding progress, inter-coder agreement and derived items."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.DELPHI, rules.check_code_answers)
    command = CodebookCommandForm.parse(request)
    posted = {command["do"]: request.POST}  # only the form whose button was pressed is bound
    form = CodeForm(posted.get("code"))
    item_form = ItemForm(posted.get("item"), codes=queries.list_codes(consultation))
    if command["do"] in ("coder", "no-coder"):
        _add_or_remove_coder(request, consultation, user, command)
        return layout.redirect_to_route("coding", consultation)

    def render_form() -> HttpResponse:
        context = _build_codebook_context(consultation, user, form, item_form)
        return layout.render_page(request, consultation, "coding/coding", context)

    if item_form.is_bound:
        return form_pages.form_page(
            request,
            item_form,
            save=lambda _data: _save_new_item(consultation, user, item_form),
            success=_("Proposal created: choose the quotes to go with it."),
            next_url=lambda item: redirect("consultations:quotes", consultation.contribution.reference, item.number),
            render_form=render_form,
        )
    return form_pages.form_page(
        request,
        form,
        save=lambda data: codebook_actions.add_code(consultation=consultation, user=user, **data),
        success=_("The code is added."),
        next_url=lambda _saved: layout.redirect_to_route("coding", consultation),
        render_form=render_form,
    )


def _build_codebook_context(
    consultation: Consultation, user: User, form: CodeForm, item_form: ItemForm
) -> dict[str, Any]:
    coding = queries.measure_agreement(consultation)
    return {
        "codes": list(queries.list_codes(consultation)),
        "open_items": queries.list_coding_progress(consultation, user),
        "items": list(consultation.items.filter(origins__isnull=False).distinct().order_by("number")),
        "agreement": coding,
        "coders": list(queries.assign_coder_letters(coding, user).values()) if coding else [],
        "agreement_rows": _build_agreement_rows(coding, user) if coding else [],
        "alpha": format_number(coding.alpha) if coding else "",
        "form": form,
        "item_form": item_form,
        "can_facilitate": rules.can_facilitate(consultation, user),
        "other_coders": list(consultation.coders.filter(is_facilitator=False).select_related("user")),
    }


def _add_or_remove_coder(request: HttpRequest, consultation: Consultation, user: User, command: dict[str, Any]) -> None:
    if command["do"] == "coder":
        email = command["email"]
        message = _("%(email)s may read the answers: an email says how.") % {"email": email}
        form_pages.run_with_message(
            request, message, lambda: setup_actions.add_coder(consultation=consultation, user=user, email=email)
        )
        return
    coder = consultation.coders.filter(pk=command["key"]).first()
    if coder is not None:
        message = _("This person can no longer read answers. Their coding is kept.")
        form_pages.run_with_message(request, message, lambda: setup_actions.remove_coder(coder=coder, user=user))


def _build_agreement_rows(agreement: Any, user: User) -> list[CoderAgreement]:
    names = queries.assign_coder_letters(agreement, user)
    return [
        CoderAgreement(
            code.name,
            [(letter, code.uses[key]) for key, letter in names.items()],
            format_share(code.percent),
            format_number(code.kappa),
            format_number(code.alpha),
        )
        for code in agreement.codes
    ]


def _save_new_item(consultation: Consultation, user: User, form: ItemForm) -> Item:
    settings = {"scale": consultation.rule.get("scale", [1, 9])}
    return codebook_actions.create_item_from_codes(
        consultation=consultation, user=user, settings=settings, **form.cleaned_data
    )


@member_view("GET", "POST")
def edit_code(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit or delete a code."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.DELPHI, rules.check_code_answers)
    code = get_object_or_404(queries.list_codes(consultation), pk=number)
    if CommandForm.parse(request)["do"] == "remove":
        form_pages.run_with_message(
            request, _("The code is removed."), lambda: codebook_actions.remove_code(code=code, user=user)
        )
        return layout.redirect_to_route("coding", consultation)
    form = CodeForm(form_pages.get_post_data(request), instance=code)
    return layout.form_page(
        request,
        consultation,
        "coding/code",
        form,
        save=lambda data: codebook_actions.update_code(code=code, user=user, **data),
        next_route="coding",
        code=code,
    )


@member_view("GET", "POST")
def choose_quotes(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Choose the quotes shown with an item, editing them so that nobody can be recognised."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.DELPHI, rules.check_code_answers)
    rules.check_facilitate(consultation, user)
    item = get_object_or_404(consultation.items, number=number)
    candidates = queries.list_quote_candidates(item)
    error_message = ""
    if request.method == "POST":
        try:
            codebook_actions.set_quotes(item=item, user=user, passages=_parse_quotes(request.POST, candidates))
        except NotAllowedError as error:
            error_message = str(error)
        else:
            messages.success(request, _("These quotes accompany the proposal."))
            return layout.redirect_to_route("reasons" if "reasons" in request.GET else "coding", consultation)
    context = {
        "item": item,
        "lines": [_build_candidate_row(candidate, request.POST if error_message else {}) for candidate in candidates],
        "sides": Side.choices,
        "error_message": error_message,
        "minimum": consultation.minimum_cell,
    }
    return layout.render_page(request, consultation, "coding/quotes", context, status=422 if error_message else 200)


def _build_candidate_row(candidate: queries.QuoteCandidate, data: Any) -> dict[str, Any]:
    key = candidate.answer.pk.hex
    quote = candidate.quote
    return {
        "key": key,
        "candidate": candidate,
        "text": data.get(f"text-{key}") or (quote.text if quote else candidate.text),
        "side": data.get(f"side-{key}") or (quote.side if quote else Side.NONE),
        "count": data.get(f"said-{key}") or (quote.said if quote else 1),
        "is_shown": bool(data.get(f"shown-{key}")) if data else quote is not None,
    }


@member_view("GET")
def reason_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List the reasons given with the answers of closed rounds, by item."""
    consultation, user = layout.get_facilitated_or_404(request, reference, check=rules.check_code_answers)
    can_quote = consultation.method == Method.DELPHI and rules.can_facilitate(consultation, user)
    return layout.render_page(
        request,
        consultation,
        "facilitate/reasons",
        {"lines": queries.list_reasons(consultation), "can_quote": can_quote},
    )
