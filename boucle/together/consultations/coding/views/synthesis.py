"""The synthesis of a Delphi's open answers, and their downloads."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import csv_writer, downloads, form_pages
from boucle.foundation.core.fields import TextField, textarea
from boucle.together.consultations import rules
from boucle.together.consultations.coding import exports, themes
from boucle.together.consultations.coding.actions import synthesis as synthesis_actions
from boucle.together.consultations.engine import passages
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Coding, Consultation
from boucle.together.consultations.views.facilitate import layout

MAX_CANDIDATES = 300  # each quote needs two form fields, and Django accepts 1,000 fields per request


class SynthesisForm(forms.Form):
    text = TextField(
        label=gettext_lazy("Synthesis"),
        help_text=gettext_lazy("Shown with the themes in the results and the report."),
        max_length=8000,
        required=False,
        widget=textarea(8),
    )


@member_view("GET", "POST")
def edit_synthesis(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Compare the themes by group, choose their quotes, write the synthesis and email it to the panel."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.DELPHI)
    if "send" in request.POST:
        form_pages.run_with_message(request, "", lambda: _send_and_report(request, consultation, user))
        return layout.redirect_to_route("synthesis", consultation)
    rows = _list_quote_rows(consultation, request.POST)
    form = SynthesisForm(form_pages.get_post_data(request), initial={"text": themes.get_synthesis(consultation)})

    def save(data: dict[str, Any]) -> None:
        quotes = {row["id"]: row["text"] if row["is_shown"] else "" for row in rows}
        synthesis_actions.save_synthesis(consultation=consultation, user=user, quotes=quotes, **data)

    return layout.form_page(
        request,
        consultation,
        "coding/synthesis",
        form,
        save=save,
        next_route="synthesis",
        get_context=lambda: {
            "table": themes.build_theme_table(consultation),
            "quote_rows": rows,
            "email_body": synthesis_actions.format_email_body(consultation),
        },
    )


def _send_and_report(request: HttpRequest, consultation: Consultation, user: User) -> None:
    count = synthesis_actions.send_synthesis(consultation=consultation, user=user)
    message = ngettext(
        "The synthesis is queued for the %(count)d invited address, unless it opted out or already has this version.",
        "The synthesis is queued for the %(count)d invited addresses, except any that opted out or have this version.",
        count,
    )
    if count:
        messages.success(request, message % {"count": count})
    else:
        messages.error(request, _("Nothing was sent: nobody on the panel has an email address."))


def _list_quote_rows(consultation: Consultation, data: QueryDict) -> list[dict[str, Any]]:
    """List one quotable excerpt per code and answer, those already published first."""
    codings = themes.select_codings(consultation).filter(answer__may_quote=True).select_related("code", "answer")
    unique: dict[tuple[int, Any], Coding] = {}
    texts = {key: quote.text for key, quote in themes.load_quotes(consultation).items()}
    for coding in sorted(codings, key=lambda each: ((each.code_id, each.answer_id) not in texts, not each.passages)):
        unique.setdefault((coding.code_id, coding.answer_id), coding)
    return [
        {
            "id": coding.pk,
            "code": coding.code.label,
            "text": data.get(f"text-{coding.pk}")
            or texts.get(key)
            or passages.extract(coding.answer.text, coding.passages),
            "is_shown": f"shown-{coding.pk}" in data if f"text-{coding.pk}" in data else key in texts,
        }
        for key, coding in sorted(list(unique.items())[:MAX_CANDIDATES], key=lambda row: (row[1].code.label, row[1].pk))
    ]


@member_view("GET")
def download_open_answers(request: MemberRequest, reference: str, extension: str) -> HttpResponseBase:
    """Download the open answers with their codes, as CSV or as a REFI-QDA project."""
    consultation, _user = layout.get_facilitated_or_404(request, reference, Method.DELPHI, rules.check_code_answers)
    if extension == "csv":
        content = b"".join(csv_writer.stream_rows(exports.list_csv_rows(consultation), for_excel=True))
        response = HttpResponse(content, content_type=csv_writer.CONTENT_TYPE)
    else:
        response = HttpResponse(exports.build_qdpx(consultation), content_type="application/zip")
    return downloads.as_file(response, f"{reference}-open-answers.{extension}")
