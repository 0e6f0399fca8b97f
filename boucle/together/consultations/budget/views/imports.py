"""Import a participatory budget's projects and paper ballots from spreadsheets."""

from pathlib import PureWindowsPath
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.fields import ImageField
from boucle.foundation.files.forms import SpreadsheetField
from boucle.foundation.lifecycle.views import form_actions
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.budget import actions, queries, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.queries import lookups
from boucle.together.consultations.views.facilitate import layout

MAX_BYTES = 5_000_000


class ImagesInput(forms.FileInput):
    allow_multiple_selected = True


class ImagesField(ImageField):
    """A multiple image upload. The cleaned value maps each file name, without its extension, to WebP bytes."""

    widget = ImagesInput(attrs=ImageField.widget.attrs)

    def clean(self, data: Any, initial: Any = None) -> Any:
        images = {}
        for file in data or ():
            try:
                encoded = super().clean(file)
            except forms.ValidationError as error:
                raise forms.ValidationError(f"{file.name}: {error.messages[0]}") from error
            images[_get_stem(file.name)] = encoded.image if encoded else b""
        return images


def _get_stem(name: str) -> str:
    return text.fold(PureWindowsPath(name).stem)


class ProjectsForm(forms.Form):
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the projects"),
        help_text=gettext_lazy(
            "Columns: title, cost, description, address (or latitude and longitude), image (a file name). A project"
            " with the same title is updated."
        ),
        max_bytes=MAX_BYTES,
    )
    images = ImagesField(
        label=gettext_lazy("Images"),
        help_text=gettext_lazy("The files that the spreadsheet names, up to 99 at a time."),
        required=False,
        max_side=queries.IMAGE_SIDE,
    )


class PaperImportForm(forms.Form):
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the count"),
        help_text=gettext_lazy(
            "Either a row per ballot and a column per project (title or number), or totals: columns “Project” and"
            " “Votes”."
        ),
        max_bytes=MAX_BYTES,
    )
    count = forms.IntegerField(
        label=gettext_lazy("For totals: number of valid ballots"),
        min_value=1,
        max_value=spreadsheets.MAX_BALLOTS,
        required=False,
    )
    is_repeat = forms.BooleanField(
        label=gettext_lazy("Count them even if another ballot box had exactly the same content"), required=False
    )


@require_http_methods(["GET", "HEAD", "POST"])
@layout.private_login_required
def import_projects(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Import projects from a spreadsheet, with their images."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    form = ProjectsForm(form_actions.get_post_data(request), request.FILES or None)
    if form_actions.run_form_action(form, lambda: _save_projects(request, consultation, user, form)):
        return layout.redirect_to_route("items", consultation)
    return layout.render_page(request, consultation, "facilitate/import", {"form": form, "title": _("Import projects")})


def _save_projects(request: HttpRequest, consultation: Consultation, user: User, form: ProjectsForm) -> None:
    file, uploaded = form.cleaned_data["file"], form.cleaned_data["images"]
    projects, unused = spreadsheets.parse_projects(file, needs_cost=queries.needs_cost(consultation))
    names = {project.image_name for project in projects} - {""}
    images = {name: uploaded[_get_stem(name)] for name in names if _get_stem(name) in uploaded}
    items = actions.import_projects(consultation=consultation, user=user, projects=projects, images=images)
    message = ngettext("%(count)d project is saved.", "%(count)d projects are saved.", len(items))
    messages.success(request, message % {"count": len(items)})
    unplaced = [
        str(item.number)
        for item, project in zip(items, projects, strict=True)
        if (project.address or project.position) and "point" not in item.settings
    ]
    kept = consultation.items.exclude(pk__in=[item.pk for item in items]).values_list("text", flat=True)
    warnings = {
        _("Projects that are not in this file, and were kept: %(names)s. Delete any that the file renames."): list(
            kept
        ),
        _("Columns not imported: %(names)s."): unused,
        _("Images named in the file but not uploaded: %(names)s."): sorted(names - set(images)),
        _("Images that no project names: %(names)s."): sorted(set(uploaded) - set(map(_get_stem, names))),
        _("Projects whose place was not found on the map: %(names)s."): unplaced,
    }
    for template, listed in warnings.items():
        if listed:
            messages.warning(request, template % {"names": ", ".join(listed)[:500]})


@require_http_methods(["GET", "HEAD", "POST"])
@layout.private_login_required
def import_paper_ballots(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Count paper ballots from a spreadsheet, given one per row or as totals."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    form = PaperImportForm(form_actions.get_post_data(request), request.FILES or None)

    def save() -> None:
        round_ = validators.require_open_round(lookups.find_open_round(consultation))
        items, file, count = lookups.list_round_items(round_), form.cleaned_data["file"], form.cleaned_data["count"]
        if count:
            ballots = actions.split_totals(consultation, spreadsheets.parse_totals(file, items), count)
        else:
            ballots = spreadsheets.parse_ballots(file, items)
        is_repeat = form.cleaned_data["is_repeat"]
        actions.import_ballots(round_=round_, user=user, ballots=ballots, is_totals=bool(count), is_repeat=is_repeat)
        message = ngettext("%(count)d paper ballot is counted.", "%(count)d paper ballots are counted.", len(ballots))
        messages.success(request, message % {"count": len(ballots)})

    if form_actions.run_form_action(form, save):
        return layout.redirect_to_route("paper", consultation)
    context = {"form": form, "title": _("Import paper ballots")}
    return layout.render_page(request, consultation, "facilitate/import", context)
