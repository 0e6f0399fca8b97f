"""Watch notebooks: read by everybody, taken away as a document, kept by those who coordinate."""

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.after.library.models import Entry, Notebook
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.after.library.notebooks import notebooks
from boucle.after.library.publications import documents as publications_documents
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.views import who
from boucle.foundation.core import downloads
from boucle.foundation.core.fields import LineField, TextField
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing


class NewNotebookForm(forms.Form):
    title = LineField(
        label=gettext_lazy("Title of the notebook"),
        max_length=120,
        error_messages={"required": gettext_lazy("Give the notebook a title.")},
    )
    introduction = TextField(
        label=gettext_lazy("What it follows, and for whom"),
        required=False,
        max_length=8000,
        widget=forms.Textarea(attrs={"rows": 5}),
    )


class NotebookForm(NewNotebookForm):
    is_open = forms.BooleanField(label=gettext_lazy("Everybody may read it"), required=False)


class EntryForm(forms.Form):
    reference = LineField(
        label=gettext_lazy("Reference of a fiche"),
        help_text=gettext_lazy("Of any room: a sheet, a session, a lesson, an initiative. It stands on its page."),
        max_length=20,
        error_messages={"required": gettext_lazy("Copy the reference from the page of the fiche.")},
    )
    chapter = LineField(label=gettext_lazy("Chapter"), required=False, max_length=120)
    why = LineField(label=gettext_lazy("Why it is here"), required=False, max_length=500)


@require_safe
def show_notebooks(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The notebooks of a territory; its editors see those that are not open yet."""
    place = standing.enter_territory(request, slug)
    is_editor = accounts.can_coordinate(request.user, place.pk)
    context = {
        "place": place,
        "notebooks": notebooks.list_notebooks(place, is_editor=is_editor),
        "is_editor": is_editor,
    }
    return standing.share_page(request, standing.render_page(request, "library/notebooks/list.html", context))


def find_readable_notebook(request: HttpRequest, slug: str) -> Notebook:
    """Raises Http404 for a notebook that this reader may not read."""
    notebook = notebooks.find_notebook(slug)
    if notebook is None or not (notebook.is_open or accounts.can_coordinate(request.user, notebook.territory_id)):
        raise Http404
    standing.dress(request, notebook.territory)
    return notebook


@require_safe
def show_notebook(request: HttpRequest, slug: str) -> HttpResponseBase:
    """What it gathers, chapter by chapter."""
    notebook = find_readable_notebook(request, slug)
    is_editor = accounts.can_coordinate(request.user, notebook.territory_id)
    context = {
        "notebook": notebook,
        "place": notebook.territory,
        "parts": notebooks.list_chapters(notebook),
        "formats": publications_documents.FORMATS,
        "is_editor": is_editor,
        "offered": notebooks.list_offers(notebook).count() if is_editor else 0,
    }
    return standing.share_page(request, standing.render_page(request, "library/notebooks/notebook.html", context))


@require_safe
def download_notebook(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """The whole notebook: HTML to read at once, PDF, ODT and EPUB to take away."""
    notebook = find_readable_notebook(request, slug)
    if name not in dict(publications_documents.FORMATS):
        raise Http404
    made = publications_documents.write_document(notebooks.make_notebook_booklet(notebook), name)
    response = HttpResponse(made.body, content_type=made.type)
    if name != "html":
        downloads.as_file(response, f"{notebook.slug}.{name}")
    return standing.share_page(request, response)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def begin_notebook(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Begins a notebook, which its editors alone read until they open it."""
    place = standing.enter_territory(request, slug)
    accounts.check_coordinate(request.user, place.pk)
    form = NewNotebookForm(attempts.typed(request))
    made: list[Notebook] = []

    def create() -> None:
        made.append(notebooks_actions.create_notebook(territory=place, user=who.member(request), **form.cleaned_data))

    if form.is_bound and attempts.attempt(form, create):
        return redirect("library:edit_notebook", made[0].slug)
    context = {"form": form, "place": place}
    return standing.render_page(request, "library/notebooks/new.html", context, status=attempts.status_of(form))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def edit_notebook(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Its title and its words; then what it gathers."""
    notebook = find_readable_notebook(request, slug)
    accounts.check_coordinate(request.user, notebook.territory_id)
    initial = {"title": notebook.title, "introduction": notebook.introduction, "is_open": notebook.is_open}
    form = NotebookForm(attempts.typed(request), initial=initial)

    def write() -> None:
        notebooks_actions.write_notebook(notebook=notebook, user=who.member(request), **form.cleaned_data)

    if form.is_bound and attempts.attempt(form, write):
        messages.success(request, _("Kept."))
        return redirect("library:edit_notebook", notebook.slug)
    return render_notebook_desk(request, notebook, form, EntryForm())


def render_notebook_desk(
    request: HttpRequest, notebook: Notebook, form: NotebookForm, entry: EntryForm
) -> HttpResponse:
    context = {
        "notebook": notebook,
        "place": notebook.territory,
        "parts": notebooks.list_chapters(notebook),
        "offered": notebooks.sort_offers(notebook),
        "lost": notebooks.list_lost(notebook),
        "form": form,
        "entry": entry,
    }
    status = max(attempts.status_of(form), attempts.status_of(entry))
    return standing.render_page(request, "library/notebooks/edit.html", context, status=status)


@never_cache
@require_POST
@login_required
def add_entry_page(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Puts a fiche in it, by its reference."""
    notebook = find_readable_notebook(request, slug)
    form = EntryForm(request.POST)
    if attempts.attempt(
        form, lambda: notebooks_actions.add_entry(notebook=notebook, user=who.member(request), **form.cleaned_data)
    ):
        return redirect("library:edit_notebook", notebook.slug)
    initial = {"title": notebook.title, "introduction": notebook.introduction, "is_open": notebook.is_open}
    return render_notebook_desk(request, notebook, NotebookForm(initial=initial), form)


@never_cache
@require_POST
@login_required
def arrange_entry(request: HttpRequest, slug: str, entry: int) -> HttpResponseBase:
    """One entry up, or out."""
    notebook = find_readable_notebook(request, slug)
    row = get_object_or_404(Entry.objects.select_related("notebook"), notebook=notebook, pk=entry)
    act = notebooks_actions.remove_entry if "remove" in request.POST else notebooks_actions.raise_entry
    act(entry=row, user=who.member(request))
    return redirect("library:edit_notebook", notebook.slug)
