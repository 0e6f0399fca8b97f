"""Preview an imported list of people, and let staff choose the role of each column.

The list is private, so it is not stored. Instead, the preview form posts the file again.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.commons.imports import sheets
from boucle.during.exchange.register import actions, columns, parser
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.forms import ColumnMappingForm
from boucle.foundation.territories.models import Territory

MAX_PEOPLE_SHOWN = 20
TARGETS: Mapping[str, Any] = {
    "last_name": pgettext_lazy("column", "surname or full name"),
    "first_name": pgettext_lazy("column", "first name"),
    "street": pgettext_lazy("column", "street address"),
    "town": pgettext_lazy("column", "postal code or town"),
    "phone": columns.ROLE_LABELS["phone"],
    "other": gettext_lazy("a remark"),
    "third_party": columns.ROLE_LABELS["third_party"],
    "ignored": columns.ROLE_LABELS["ignored"],
}


def get_chosen_roles(request: HttpRequest, targets: Mapping[str, Any] = TARGETS) -> dict[str, str]:
    """Return the column roles that the user chose in the preview form."""
    form = ColumnMappingForm(request.POST, mapping=dict.fromkeys(request.POST.getlist("header"), ""), targets=targets)
    return {column: role for column, role in form.get_mapping().items() if role} if form.is_valid() else {}


def render_preview(
    request: HttpRequest,
    territory: Territory,
    file: Any,
    parsed: parser.ParsedRegister,
    targets: Mapping[str, Any] = TARGETS,
    known: Sequence[actions.ImportedRow] = (),
) -> HttpResponse:
    chosen = get_chosen_roles(request, targets)
    form = ColumnMappingForm(mapping={each: chosen.get(each, "") for each in parsed.columns}, targets=targets)
    for name, column in form.columns.items():
        if column not in chosen:
            form.fields[name].widget = forms.Select(choices=[("", parsed.columns[column]), *targets.items()])
    people = parsed.people[:MAX_PEOPLE_SHOWN]
    context = {
        "place": territory,
        "parsed": parsed,
        "people": people,
        "known": known,
        "columns": form.list_columns(files_queries.collect_samples([each.cells for each in people], parsed.columns)),
        "kept": {name: request.POST[name] for name in ("do", "have_agreed") if name in request.POST}
        | sheets.carry_upload(file),
    }
    return render(request, "exchange/register/preview.html", context)
