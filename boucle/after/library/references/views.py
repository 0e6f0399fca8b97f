"""References in and out: one sheet, all that a list finds, a file that somebody brings."""

from typing import Any

from django import forms
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.after.library.engine import formats, items
from boucle.after.library.forms.files import TextFileForm
from boucle.after.library.models import Sheet
from boucle.after.library.queries import finding
from boucle.after.library.references import actions as references_actions
from boucle.after.library.references import items as references_items
from boucle.after.library.sheets import pages
from boucle.after.library.views import frames
from boucle.commons.search.lists import paging, reading
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.models import User
from boucle.foundation.core import downloads, ready
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing
from boucle.foundation.territories.models import Territory

HEAVIEST = 2 * 1024 * 1024  # bytes: some ten thousand references


class ReferencesForm(TextFileForm):
    heaviest = HEAVIEST
    too_heavy = gettext_lazy("This file weighs more than 2 MB: cut it in two.")
    empty = gettext_lazy("Choose a file, or paste its text.")

    file = forms.FileField(
        label=gettext_lazy("A file"),
        help_text=gettext_lazy(
            "BibTeX (.bib), RIS (.ris) or CSL-JSON (.json), as reference managers write them. Your notes are left out."
        ),
        required=False,
    )
    text = forms.CharField(
        label=gettext_lazy("Or its text, pasted"),
        required=False,
        max_length=HEAVIEST,
        widget=forms.Textarea(attrs={"rows": 10, "spellcheck": "false"}),
    )


MOST = 1000


@require_safe
def cite_sheet(request: HttpRequest, reference: str, name: str) -> HttpResponseBase:
    """A sheet as a reference; of a session, with the references that were given there."""
    sheet = frames.find_readable_sheet(request, reference)
    sheets = [sheet, *pages.list_session_references(sheet)]
    return standing.share_page(request, send_references(sheets, name, sheet.contribution.reference))


@require_safe
def cite_list(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """The references of a list: the same filter as the page, up to a thousand."""
    place = standing.enter_territory(request, slug)
    search_filter, _sentences = reading.read_filter(request.GET, place, "sheet")
    ids = [row.id for row in paging.list_every_row(search_filter)][:MOST]
    by_id = {sheet.pk: sheet for sheet in finding.select_public_sheets().filter(pk__in=ids)}
    return ready.public(send_references([by_id[each] for each in ids if each in by_id], name, place.slug), place)


def send_references(sheets: list[Sheet], name: str, called: str) -> HttpResponse:
    form = formats.FORMATS.get(name)
    if form is None:
        raise Http404
    response = HttpResponse(references_items.write_references(sheets, name), content_type=form.type)
    return downloads.as_file(response, f"boucle-{called.lower()}.{form.ending}")


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def bring_references(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Takes the references of a file, then says row by row what became of each."""
    place = standing.enter_territory(request, slug)
    accounts.check_coordinate(request.user, place.pk)
    form = ReferencesForm(attempts.typed(request), request.FILES or None)
    if not (form.is_bound and form.is_valid()):
        context = {"form": form, "place": place}
        return standing.render_page(request, "library/keep/references.html", context, status=attempts.status_of(form))
    assert isinstance(request.user, User)
    told = report_taken(place, request.user, form.cleaned_data["text"])
    return standing.render_page(request, "library/keep/references_told.html", {"place": place, **told})


def report_taken(place: Territory, user: User, text: str) -> dict[str, Any]:
    form, found = formats.read(text)
    taken = [
        (entry, references_actions.take_reference(territory=place, user=user, item=entry.item))
        for entry in found.entries
    ]
    broken = [refusal.raw for refusal in found.refusals if refusal.why != "twice"]
    return {
        "format": form.label,
        "again": make_mending_form("\n\n".join(broken)) if broken else None,
        "taken": [(entry.line, taken_reference.row) for entry, taken_reference in taken if taken_reference.is_new],
        "known": [(entry.line, taken_reference.row) for entry, taken_reference in taken if not taken_reference.is_new],
        "refused": [(refusal, explain_refused_reference(refusal)) for refusal in found.refusals],
    }


def make_mending_form(text: str) -> ReferencesForm:
    """What was set aside, whole, in a form to correct it in."""
    form = ReferencesForm(initial={"text": text})
    form.fields["text"].label, form.fields["text"].required = _("Correct them, and send them again"), True
    return form


def explain_refused_reference(refusal: items.Refusal) -> str:
    return {
        "syntax": _("This entry is not written as the format asks: a comma, a brace or its end is missing."),
        "name": _("The names of its authors could not be read: one comma at most between surname and first name."),
        "title": _("It has no title: nothing to find it by."),
        "twice": _("The same reference stands above in this file."),
        "empty": _("No reference was found: this is neither BibTeX, RIS nor CSL-JSON."),
    }[refusal.why]
