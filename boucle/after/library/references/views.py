"""Views to export articles as citations and to import bibliography files."""

from functools import partial
from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from boucle.after.library import queries, views
from boucle.after.library.articles import detail
from boucle.after.library.engine import formats, items
from boucle.after.library.forms import TextFileForm
from boucle.after.library.models import Article
from boucle.after.library.references import actions
from boucle.after.library.references import items as references_items
from boucle.commons.search.lists import pagination, parser
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import downloads, form_pages, isolation, page_cache
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

MAX_FILE_BYTES = 2 * 1024 * 1024  # about ten thousand references


class ReferencesForm(TextFileForm):
    max_bytes = MAX_FILE_BYTES
    too_large_message = gettext_lazy("This file is larger than 2 MB: split it.")
    empty_message = gettext_lazy("Choose a file, or paste its text.")

    file = forms.FileField(
        label=gettext_lazy("A file"),
        help_text=gettext_lazy(
            "BibTeX (.bib), RIS (.ris) or CSL-JSON (.json), exported from a reference manager. Your notes are not "
            "imported."
        ),
        required=False,
    )
    text = forms.CharField(
        label=gettext_lazy("Or paste its text"),
        required=False,
        max_length=MAX_FILE_BYTES,
        widget=forms.Textarea(attrs={"rows": 10, "spellcheck": "false"}),
    )

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if not self.errors:
            try:
                data["references"] = isolation.FILES.run(formats.parse_references, data["text"])
            except isolation.IsolationError as error:
                self.add_error("file" if data["file"] else "text", _(error.message))
        return data


@require_safe
def download_citation(request: HttpRequest, reference: str, name: str) -> HttpResponseBase:
    """Download an article's citation. For a session, the file also has the references cited in that session."""
    article = views.get_readable_article(request, reference)
    articles = [article, *detail.list_session_references(article)]
    return layout.cache_if_anonymous(
        request, _build_references_response(articles, name, article.contribution.reference)
    )


@require_safe
def download_citations(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Download the citations of a filtered article list."""
    place = layout.enter_group(request, slug)
    search_filter, _errors = parser.parse_filter(request.GET, place, "sheet")
    ids = [row.id for row in pagination.iter_all_rows(search_filter)]
    by_id = {article.pk: article for article in queries.select_public_articles().filter(pk__in=ids)}
    return page_cache.mark_public(
        _build_references_response([by_id[each] for each in ids if each in by_id], name, place.slug), place
    )


def _build_references_response(articles: list[Article], name: str, basename: str) -> HttpResponse:
    file_format = formats.FORMATS.get(name)
    if file_format is None:
        raise Http404
    response = HttpResponse(
        references_items.serialize_references(articles, name), content_type=file_format.content_type
    )
    return downloads.as_file(response, f"boucle-{basename.lower()}.{file_format.extension}")


@member_view("GET", "POST")
def import_references(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Import references from a BibTeX, RIS or CSL-JSON file, and report each one's outcome."""
    place = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, place.pk)
    return form_pages.form_page(
        request,
        ReferencesForm,
        save=lambda data: {"place": place, **_run_import(place, request.user, *data["references"])},
        next_url=partial(layout.render_page, request, "library/imports/references_result.html"),
        template="library/imports/references.html",
        renderer=layout.render_page,
        place=place,
    )


def _run_import(
    place: Territory, user: User, file_format: formats.BibliographyFormat, parsed: items.ParseResult
) -> dict[str, Any]:
    imported = [
        (entry, actions.import_reference(territory=place, user=user, item=entry.item)) for entry in parsed.entries
    ]
    broken = [rejected.raw for rejected in parsed.rejected if rejected.why != "twice"]
    return {
        "format": file_format.label,
        "retry_form": _build_retry_form("\n\n".join(broken)) if broken else None,
        "imported": [(entry.line, result.contribution) for entry, result in imported if result.is_new],
        "duplicates": [(entry.line, result.contribution) for entry, result in imported if not result.is_new],
        "rejected": [(rejected, _get_rejection_message(rejected)) for rejected in parsed.rejected],
    }


def _build_retry_form(text: str) -> ReferencesForm:
    form = ReferencesForm(initial={"text": text})
    form.fields["text"].label = _("Correct and resubmit them")
    form.fields["text"].required = True
    return form


def _get_rejection_message(rejected: items.RejectedEntry) -> str:
    return {
        "syntax": _("This entry is not in the required format: a comma, a brace or its end is missing."),
        "name": _("The names of its authors could not be read: one comma at most between surname and first name."),
        "title": _("It has no title."),
        "twice": _("The same reference appears earlier in this file."),
        "empty": _("No reference was found: this is neither BibTeX, RIS nor CSL-JSON."),
    }[rejected.why]
