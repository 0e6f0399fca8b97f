"""Run a session, and link its speakers to their profiles."""

from collections.abc import Callable
from typing import Any

from django.core.paginator import Paginator
from django.forms import Form
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.library import views
from boucle.after.library.engine import report_articles
from boucle.after.library.enquiries.queries import select_enquiries
from boucle.after.library.enums import ArticleType, DraftStage
from boucle.after.library.models import Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.after.library.reports.views import get_draft_or_404
from boucle.after.library.sessions import actions, forms, queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups as actors_lookups
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout
from boucle.together.directory.views.base import enter_coordinated_territory

PAGE_SIZE = 20


@member_view("GET")
def session_list(request: MemberRequest, slug: str) -> HttpResponse:
    """List a territory's sessions between researchers and practitioners."""
    place = enter_coordinated_territory(request, slug)
    page = Paginator(queries.select_published_sessions(place), PAGE_SIZE).get_page(request.GET.get("page"))
    enquiries = select_enquiries(place)[:PAGE_SIZE]
    context = {"place": place, "live": queries.list_live_sessions(place), "page": page, "enquiries": enquiries}
    return render(request, "library/sessions/list.html", context)


@member_view("GET", "POST")
def create_session(request: MemberRequest, slug: str) -> HttpResponse:
    """Prepare a session, which stays private until it is published."""
    place = enter_coordinated_territory(request, slug)
    return form_pages.form_page(
        request,
        forms.NewSessionForm,
        form_options={"place": place},
        save=lambda data: actions.create_session(territory=place, user=request.user, **data),
        next_url=_get_url,
        title=_("Prepare a session"),
        cancel_url=reverse("library:sessions", args=[slug]),
    )


@member_view("GET", "POST")
def run_session(request: MemberRequest, key: str) -> HttpResponse:
    """Record a session's questions, leads, fieldwork and resources."""
    draft = _get_live_draft(request, key)
    if draft.stage != DraftStage.CHECKING and request.method != "POST":  # a late note gets an error, and is not lost
        return redirect("library:draft", draft.key)
    session = queries.get_session(draft)
    return form_pages.form_page(
        request,
        forms.NoteForm,
        form_options={
            "draft": draft,
            "initial": {"part": session["pieces"][-1]["part"] if session["pieces"] else ""},
        },
        save=lambda data: actions.save_note(draft=draft, user=request.user, **data),
        success=_("Note saved."),
        next_url=_get_url(draft),
        template="library/sessions/run.html",
        renderer=layout.render_page,
        get_context=lambda: _build_context(draft),
    )


@member_view("GET")
def session_screen(request: MemberRequest, key: str) -> HttpResponse:
    """Project a session's notes as they are taken."""
    return render(request, "library/sessions/screen.html", _build_context(_get_live_draft(request, key)))


@member_view("GET", "POST")
def edit_session(request: MemberRequest, key: str) -> HttpResponse:
    """Edit a session's theme, date and organiser."""
    draft = _get_live_draft(request, key)
    initial = queries.get_session(draft) | {"day": queries.get_day(draft), "licence": draft.found["licence"]}
    initial["organiser"] = _find_profile(draft.found["organiser"])
    return _serve_form(
        request,
        draft,
        forms.SessionForm,
        actions.update_session,
        form_options={"initial": initial, "place": draft.territory},
        title=_("Edit the session"),
    )


@member_view("GET", "POST")
def edit_speaker(request: MemberRequest, key: str, row: str = "") -> HttpResponse:
    """Add or edit a session's speaker, with their consent to be named."""
    draft = _get_live_draft(request, key)
    speaker = _get_row(draft, "speakers", row) if row else {}
    options = {"initial": speaker | {"profile": _find_profile(speaker.get("profile", ""))}}
    title = speaker.get("name") or _("Add a speaker")
    return _serve_form(
        request, draft, forms.SpeakerForm, actions.save_speaker, form_options=options, title=title, row=row
    )


@member_view("GET", "POST")
def edit_note(request: MemberRequest, key: str, row: str) -> HttpResponse:
    """Correct a session's note."""
    draft = _get_live_draft(request, key)
    options = {"draft": draft, "initial": _get_row(draft, "pieces", row)}
    return _serve_form(
        request, draft, forms.NoteForm, actions.save_note, form_options=options, title=_("Edit the note"), row=row
    )


@member_view("POST")
def remove_row(request: MemberRequest, key: str, row: str) -> HttpResponse:
    """Remove a speaker or a note from a session."""
    draft = _get_live_draft(request, key)
    form_pages.run_with_message(
        request, _("Removed from the session."), lambda: actions.remove_row(draft=draft, user=request.user, key=row)
    )
    return redirect(_get_url(draft))


@member_view("GET", "POST")
def publish_session(request: MemberRequest, key: str) -> HttpResponse:
    """Show a session as the public will read it, then publish it in the library."""
    draft = _get_live_draft(request, key)
    return _serve_form(
        request,
        draft,
        Form,
        reports_actions.queue_draft,
        template="library/sessions/publish.html",
        title=_("Review and publish"),
        lede=_("Only speakers’ names are masked, and not in resources: check for other names."),
        submit_label=_("Publish"),
        get_context=lambda: _build_review(draft),
    )


@member_view("GET", "POST")
def delete_session(request: MemberRequest, key: str) -> HttpResponse:
    """Delete an unpublished session, after confirmation."""
    draft = _get_live_draft(request, key)
    return _serve_form(
        request,
        draft,
        Form,
        reports_actions.discard_draft,
        next_url=reverse("library:sessions", args=[draft.territory.slug]),
        success=_("The draft has been deleted, with the names it contained."),
        title=draft.title,
        template="directory/confirm.html",
        consequence=_("Its notes and speakers will be deleted."),
        submit_label=_("Delete the session"),
    )


@member_view("GET", "POST")
def link_profiles(request: MemberRequest, reference: str) -> HttpResponse:
    """Link a published session's named speakers and organiser to their profiles in the directory."""
    session = views.get_readable_article(request, reference)
    accounts_rules.check_coordinate(request.user, session.contribution.territory_id)
    if session.type != ArticleType.SESSION:
        raise Http404
    back = reverse("library:sheet", args=[session.contribution.reference])
    return form_pages.form_page(
        request,
        forms.ProfilesForm,
        form_options={"session": session},
        save=lambda data: actions.link_profiles(session=session, user=request.user, **data),
        success=_("Profiles saved."),
        next_url=back,
        title=_("Link to profiles"),
        lede=_("Only with each person’s agreement: the link is public."),
        cancel_url=back,
    )


def _get_live_draft(request: HttpRequest, key: str) -> Draft:
    draft = get_draft_or_404(request, key)
    return or_404(draft if draft.is_live else None)


def _get_url(draft: Draft) -> str:
    return reverse("library:session", args=[draft.key])


def _build_context(draft: Draft) -> dict[str, Any]:
    return {
        "draft": draft,
        "session": queries.get_session(draft),
        "day": queries.get_day(draft),
        "columns": queries.list_columns(draft),
    }


def _build_review(draft: Draft) -> dict[str, Any]:
    planned = reports_actions.plan_draft(draft).sessions[0]
    return {"planned": planned, "remaining": report_articles.list_remaining_names(draft.found, planned.articles)}


def _find_profile(reference: str) -> Actor | None:
    return actors_lookups.map_public_actors([reference]).get(reference)


def _get_row(draft: Draft, name: str, key: str) -> dict[str, Any]:
    rows: list[dict[str, Any]] = queries.get_session(draft)[name]
    return or_404(next((each for each in rows if each["key"] == key), None))


def _serve_form(
    request: MemberRequest, draft: Draft, form: type[Form], action: Callable[..., object], **options: Any
) -> HttpResponse:
    options = {
        "next_url": _get_url(draft),
        "cancel_url": _get_url(draft),
        "template": "library/sessions/form.html",
        **options,
    }
    return form_pages.form_page(
        request, form, save=lambda data: action(draft=draft, user=request.user, **data), draft=draft, **options
    )
