"""Views to read, download and edit notebooks."""

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from boucle.after.library.models import Entry, Notebook
from boucle.after.library.notebooks import actions, queries
from boucle.after.library.publications import documents
from boucle.during.initiatives.views.leaflet import build_leaflet_response
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import LineField, textarea
from boucle.foundation.core.forms import ModelForm
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout


class NewNotebookForm(ModelForm):
    class Meta(ModelForm.Meta):
        model = Notebook
        fields = ["title", "introduction"]
        labels = {
            "title": gettext_lazy("Notebook title"),
            "introduction": gettext_lazy("Subject and audience"),
        }
        widgets = {"introduction": textarea(5)}
        error_messages = {"title": {"required": gettext_lazy("Enter the notebook title.")}}


class NotebookForm(NewNotebookForm):
    class Meta(NewNotebookForm.Meta):
        fields = ["title", "introduction", "is_open"]
        labels = {**NewNotebookForm.Meta.labels, "is_open": gettext_lazy("Visible to the public")}


class EntryForm(forms.Form):
    reference = LineField(
        label=gettext_lazy("Fiche reference"),
        help_text=gettext_lazy(
            "From any section: an article, a session, a lesson, an initiative. It is shown on its page."
        ),
        max_length=20,
        error_messages={"required": gettext_lazy("Copy the reference from the fiche’s page.")},
    )
    chapter = LineField(label=gettext_lazy("Chapter"), required=False, max_length=120)
    why = LineField(label=gettext_lazy("Reason for selection"), required=False, max_length=500)


@require_safe
def notebook_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's notebooks. Editors also see private ones."""
    place = layout.enter_territory(request, slug)
    is_editor = accounts_rules.can_coordinate(request.user, place.pk)
    context = {
        "place": place,
        "notebooks": queries.list_notebooks(place, is_editor=is_editor),
        "is_editor": is_editor,
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "library/notebooks/list.html", context))


def _get_readable_notebook(request: HttpRequest, slug: str) -> Notebook:
    notebook = queries.find_notebook(slug)
    if notebook is None or not (notebook.is_open or accounts_rules.can_coordinate(request.user, notebook.territory_id)):
        raise Http404
    layout.set_nearest_page_context(request, notebook.territory)
    return notebook


@require_safe
def notebook_detail(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a notebook's entries by chapter."""
    notebook = _get_readable_notebook(request, slug)
    is_editor = accounts_rules.can_coordinate(request.user, notebook.territory_id)
    context = {
        "notebook": notebook,
        "place": notebook.territory,
        "parts": queries.list_chapters(notebook),
        "formats": documents.FORMATS,
        "is_editor": is_editor,
        "suggestion_count": queries.list_suggested_entries(notebook).count() if is_editor else 0,
    }
    return layout.cache_if_anonymous(request, layout.render_page(request, "library/notebooks/notebook.html", context))


@require_safe
def download_notebook(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Download a notebook as HTML, PDF, docx, ODT or EPUB."""
    notebook = _get_readable_notebook(request, slug)
    response = documents.build_document_response(queries.build_notebook_booklet(notebook), name, notebook.slug)
    return layout.cache_if_anonymous(request, response)


@require_safe
def download_leaflet(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download a notebook as a PDF leaflet, with addresses and phone numbers."""
    notebook = _get_readable_notebook(request, slug)
    chapters = [
        (part.name, [each.entry.contribution for each in part.entries]) for part in queries.list_chapters(notebook)
    ]
    path = reverse("library:notebook", args=[slug])
    return layout.cache_if_anonymous(request, build_leaflet_response(notebook.title, chapters, path))


@member_view("GET", "POST")
def create_notebook(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create a notebook, which only its editors can see until they publish it."""
    place = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, place.pk)
    return form_actions.form_page(
        request,
        NewNotebookForm,
        save=lambda data: actions.create_notebook(territory=place, user=request.user, **data),
        next_url=lambda notebook: reverse("library:edit_notebook", args=[notebook.slug]),
        template="library/notebooks/new.html",
        renderer=layout.render_page,
        place=place,
    )


@member_view("GET", "POST")
def edit_notebook(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Edit a notebook's title, introduction and entries."""
    notebook = _get_readable_notebook(request, slug)
    accounts_rules.check_coordinate(request.user, notebook.territory_id)
    form = NotebookForm(form_actions.get_post_data(request), instance=notebook)

    def save() -> None:
        actions.update_notebook(notebook=notebook, user=request.user, **form.cleaned_data)

    if form_actions.run_form_action(form, save):
        messages.success(request, _("Kept."))
        return redirect("library:edit_notebook", notebook.slug)
    return _render_edit_page(request, notebook, form, EntryForm())


def _render_edit_page(request: HttpRequest, notebook: Notebook, form: NotebookForm, entry: EntryForm) -> HttpResponse:
    context = {
        "notebook": notebook,
        "place": notebook.territory,
        "parts": queries.list_chapters(notebook),
        "suggestions": queries.get_suggestions(notebook),
        "unpublished_entries": queries.list_unpublished_entries(notebook),
        "form": form,
        "entry": entry,
    }
    status = max(form_actions.get_form_status(form), form_actions.get_form_status(entry))
    return layout.render_page(request, "library/notebooks/edit.html", context, status=status)


@member_view("POST")
def add_entry(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Add a contribution to a notebook by its reference."""
    notebook = _get_readable_notebook(request, slug)
    accounts_rules.check_coordinate(request.user, notebook.territory_id)
    form = EntryForm(request.POST)
    if form_actions.run_form_action(
        form, lambda: actions.add_entry(notebook=notebook, user=request.user, **form.cleaned_data)
    ):
        return redirect("library:edit_notebook", notebook.slug)
    return _render_edit_page(request, notebook, NotebookForm(instance=notebook), form)


@member_view("POST")
def move_or_remove_entry(request: MemberRequest, slug: str, entry: int) -> HttpResponseBase:
    """Move a notebook entry up, or remove it."""
    notebook = _get_readable_notebook(request, slug)
    row = get_object_or_404(Entry.objects.select_related("notebook"), notebook=notebook, pk=entry)
    act = actions.remove_entry if "remove" in request.POST else actions.move_entry_up
    act(entry=row, user=request.user)
    return redirect("library:edit_notebook", notebook.slug)
