"""Views to import, review and publish a session report."""

from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.library.engine import report_articles
from boucle.after.library.enums import ArticleType, Licence
from boucle.after.library.forms import TextFileForm
from boucle.after.library.models import Draft
from boucle.after.library.reports import actions, queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import DateField, textarea
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.views import layout

MAX_FILE_BYTES = 1024 * 1024  # about three hundred pages


class ReportForm(TextFileForm):
    max_bytes = MAX_FILE_BYTES
    too_large_message = gettext_lazy("This file is larger than 1 MB: upload its text without the images.")
    empty_message = gettext_lazy("Choose a file, or paste the text of the report.")

    file = forms.FileField(
        label=gettext_lazy("The report"),
        help_text=gettext_lazy("From Word (docx), LibreOffice (odt), or as plain text."),
        required=False,
        widget=forms.FileInput(attrs={"accept": ".docx,.odt,.txt,.md"}),
    )
    text = forms.CharField(
        label=gettext_lazy("Or paste the text"),
        required=False,
        max_length=MAX_FILE_BYTES,
        widget=textarea(14),
    )


class SessionForm(forms.Form):
    """Correct one session of a report.

    The `agreed` checkboxes select the speakers who may be named. The `aside` checkboxes select passages to leave out.
    """

    title = forms.CharField(label=gettext_lazy("Theme"), max_length=120)
    date = DateField(label=gettext_lazy("Day"), required=False)
    agreed = forms.TypedMultipleChoiceField(coerce=int, required=False, widget=forms.CheckboxSelectMultiple)
    aside = forms.TypedMultipleChoiceField(coerce=int, required=False, widget=forms.CheckboxSelectMultiple)

    def __init__(self, data: QueryDict | None, *, number: int, session: dict[str, Any]) -> None:
        speakers = session["speakers"]
        pieces = session["pieces"]
        initial = {
            "title": session["title"],
            "date": session["date"] or None,
            "agreed": [number for number, speaker in enumerate(speakers) if speaker["agreed"]],
            "aside": [number for number, piece in enumerate(pieces) if not piece["kept"]],
        }
        super().__init__(data, prefix=f"s{number}", initial=initial)
        labels = dict(ArticleType.choices)
        rows = [{**piece, "variety_label": labels[piece["variety"]]} for piece in pieces]
        self.number = number
        self.session = {**session, "pieces": rows}
        for name, offered in (("agreed", speakers), ("aside", pieces)):
            field = self.fields[name]
            assert isinstance(field, forms.TypedMultipleChoiceField)
            field.choices = [(index, str(index)) for index in range(len(offered))]

    def get_selected(self, name: str) -> set[int]:
        return {int(value) for value in self[name].value() or [] if str(value).isdigit()}

    @property
    def agreed_numbers(self) -> set[int]:
        return self.get_selected("agreed")

    @property
    def aside_numbers(self) -> set[int]:
        return self.get_selected("aside")

    def get_corrections(self) -> dict[str, Any]:
        day = self.cleaned_data["date"]
        return {
            "title": text.clean_line(self.cleaned_data["title"]),
            "date": day.isoformat() if day else "",
            "agreed": set(self.cleaned_data["agreed"]),
            "aside": set(self.cleaned_data["aside"]),
        }


class DraftForm(forms.Form):
    title = forms.CharField(label=gettext_lazy("Title of the report"), max_length=120)
    preface = forms.CharField(
        label=gettext_lazy("Preface"),
        help_text=gettext_lazy("Remove people’s addresses: email addresses are always removed."),
        required=False,
        widget=textarea(8),
    )

    licence = forms.ChoiceField(
        label=gettext_lazy("Licence granted by its authors"),
        help_text=gettext_lazy("For the sessions, leads and fieldwork. The works that they refer to keep their own."),
        choices=[(value, label) for value, label in reversed(Licence.choices)],
        required=False,
    )

    def __init__(self, data: QueryDict | None, *, draft: Draft) -> None:
        saved = {name: draft.found.get(name, "") for name in ("preface", "licence")}
        super().__init__(data, initial={"title": fit(Contribution, "title", draft.title), **saved})
        self.sessions = [
            SessionForm(data, number=number, session=session) for number, session in enumerate(draft.found["sessions"])
        ]

    def is_valid(self) -> bool:
        return all([super().is_valid(), *(session_form.is_valid() for session_form in self.sessions)])

    def get_corrections(self) -> dict[str, Any]:
        return {**self.cleaned_data, "sessions": [session_form.get_corrections() for session_form in self.sessions]}


@member_view("GET", "POST")
def import_report(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Upload a report and parse it into a draft, publishing nothing."""
    place = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, place.pk)
    return form_pages.form_page(
        request,
        ReportForm,
        save=lambda data: actions.create_draft(
            territory=place, user=request.user, words=data["text"], form_key=data["key"]
        ),
        next_url=lambda draft: reverse("library:draft", args=[draft.key]),
        template="library/imports/report.html",
        renderer=layout.render_page,
        place=place,
        get_context=lambda: {"drafts": queries.list_drafts(place)},
    )


def get_draft_or_404(request: HttpRequest, key: str) -> Draft:
    """Return the draft. Raise Http404 unless the user coordinates its territory, since drafts hold personal names."""
    draft = queries.find_draft(key)
    if draft is None or not accounts_rules.can_coordinate(request.user, draft.territory_id):
        raise Http404
    layout.set_page_territory(request, draft.territory)
    return draft


@member_view("GET", "POST")
def review_draft(request: MemberRequest, key: str) -> HttpResponseBase:
    """Review and correct a parsed report, then publish it as a whole."""
    draft = get_draft_or_404(request, key)
    if draft.is_publishing or draft.is_done:
        name = "library/imports/draft_progress.html" if draft.is_publishing else "library/imports/draft_done.html"
        return layout.render_page(request, name, _build_draft_context(draft))
    if draft.is_live:
        return redirect("library:session", draft.key)
    form = DraftForm(form_pages.get_post_data(request), draft=draft)
    publishes = "publish" in request.POST

    def save(data: dict[str, Any]) -> None:
        actions.correct_draft(draft=draft, user=request.user, **form.get_corrections())
        if publishes:
            actions.queue_draft(draft=draft, user=request.user)

    def get_context() -> dict[str, Any]:
        draft.refresh_from_db()
        return {
            **_build_draft_context(draft),
            "counts": queries.count_draft_contents(draft),
            "warnings": queries.list_warnings(draft),
            "remaining": report_articles.list_remaining_names(draft.found, actions.plan_draft(draft).articles),
        }

    return form_pages.form_page(
        request,
        form,
        save=save,
        success="" if publishes else _("Saved. Nothing is published yet."),
        next_url=reverse("library:draft", args=[draft.key]),
        template="library/imports/draft.html",
        renderer=layout.render_page,
        get_context=get_context,
    )


def _build_draft_context(draft: Draft) -> dict[str, Any]:
    return {"draft": draft, "place": draft.territory}


@member_view("GET")
def draft_progress(request: MemberRequest, key: str) -> HttpResponseBase:
    """Return a draft's progress bar, with an htmx redirect once publication ends or fails."""
    draft = get_draft_or_404(request, key)
    response = render(request, "library/imports/draft_bar.html", _build_draft_context(draft))
    if not draft.is_publishing:
        response["HX-Redirect"] = reverse("library:draft", args=[draft.key])
    return response


@member_view("POST")
def discard_draft(request: MemberRequest, key: str) -> HttpResponseBase:
    """Delete a draft; articles already published stay."""
    draft = get_draft_or_404(request, key)
    message = _("The draft has been deleted, with the names it contained.")
    if form_pages.run_with_message(request, message, lambda: actions.discard_draft(draft=draft, user=request.user)):
        return redirect("library:list", draft.territory.slug)
    return redirect("library:draft", draft.key)
