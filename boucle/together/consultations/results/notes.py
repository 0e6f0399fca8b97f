"""The page on which a facilitator writes what the data cannot tell a report: who steered, who paid, its limitations."""

from typing import Any

from django import forms
from django.http import HttpResponseBase

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import TextField, textarea
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import access, builders, report
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.consultations.views.facilitate import layout

MAX_NOTE_LENGTH = 1000


class NotesForm(forms.Form):
    def __init__(self, *args: Any, lines: list[report.Line], **options: Any) -> None:
        super().__init__(*args, **options)
        for line in lines:
            self.fields[line.key] = TextField(
                label=line.topic, initial=line.said, required=False, max_length=MAX_NOTE_LENGTH, widget=textarea(2)
            )


@member_view("GET", "POST")
def edit_notes(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Complete the method checklist of a consultation's report."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    return layout.form_page(
        request,
        consultation,
        "facilitate/notes",
        NotesForm(form_pages.get_post_data(request), lines=_list_lines(consultation)),
        save=lambda data: setup_actions.save_method_notes(consultation=consultation, user=user, notes=data),
        next_route="notes",
    )


def _list_lines(consultation: Consultation) -> list[report.Line]:
    """Return nothing until there is a report."""
    if not access.has_closed_round(consultation):
        return []
    try:
        return [line for line in builders.build_method_report(consultation).checklist if line.key]
    except report.NotReadyError:
        return []
