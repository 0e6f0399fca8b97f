"""Views in which section editors answer or accept notes."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules, views
from boucle.before.plans.enums import NoteResolution, NoteType
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions, queries
from boucle.before.plans.notes import rules as notes_rules
from boucle.before.plans.notes.engine import merge
from boucle.before.plans.notes.forms import AnswerForm, CommentForm
from boucle.before.plans.notes.records import views as record_views
from boucle.before.plans.notes.tasks import views as task_views
from boucle.before.plans.sections import tree
from boucle.before.plans.sections.forms import AcceptNoteForm, get_section_initial, select_content
from boucle.commons.moderation import engine as moderation_engine
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.guard.forms import copy_with_value
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.situations.views import layout


@member_view("GET")
def pending_note_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a plan's unanswered notes, oldest first."""
    plan, _user = views.get_managed_plan(request, slug)
    return views.render_plan_page(
        request, "plans/work/notes.html", {"plan": plan, "notes": queries.list_unanswered_notes(plan)}
    )


@member_view("GET", "POST")
def comment_section(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Comment on a section, for the crisis staff only."""
    section = views.get_readable_section(request, reference)
    rules.check_comment(section.plan, request.user)
    layout.set_page_territory(request, section.plan.territory)
    url = reverse("plans:section", args=[reference])
    return form_pages.form_page(
        request,
        CommentForm,
        title=_("Comment on “%(title)s”") % {"title": section.contribution.title},
        lede=_("Only the crisis team reads it, even once the plan is public."),
        save=lambda data: actions.comment_section(section=section, user=request.user, **data),
        success=_("Your comment is saved."),
        next_url=f"{url}#notes",
        cancel_url=url,
    )


def _get_answerable_note(request: HttpRequest, reference: str) -> tuple[Note, User]:
    note = views.get_readable_note(request, reference)
    rules.check_write(note.section, request.user)
    layout.set_page_territory(request, note.section.plan.territory)
    return note, current_user.get_member(request)


@member_view("GET", "POST")
def answer_note(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Answer or decline a note, and notify its author."""
    note, user = _get_answerable_note(request, reference)
    url = reverse("plans:note", args=[reference])
    # The page of a proposal hands over its message to the author, which is shown here before it is sent.
    posted = None if "carry" in request.POST else form_pages.get_post_data(request)
    initial = {"fate": NoteResolution.ANSWERED, "answer": request.POST.get("answer") or note.answer}
    return form_pages.form_page(
        request,
        AnswerForm(posted, initial=initial),
        template="plans/work/answer.html",
        title=_("Answer a note"),
        lede=_("Your answer is public. The author receives it by email if they left an address.")
        if notes_rules.can_publish(note)
        else "",
        submit_label=_("Send the answer"),
        cancel_url=url,
        guards_enter=True,
        save=lambda data: actions.answer_note(
            note=note,
            user=user,
            resolution=NoteResolution(data["fate"]),
            words=data["answer"],
            note_seen=data["note_seen"],
        ),
        success=_("Your answer appears next to the note."),
        next_url=url,
        **_build_note_context(note),
    )


def _build_note_context(note: Note) -> dict[str, Any]:
    return {"note": note, "shown": queries.build_note_display(note)}


@member_view("GET", "POST")
def accept_note(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Accept a note by revising the section, starting from the proposed text.

    `?into=` selects another section of the plan to revise. The form then starts from that section's own text.
    """
    note, user = _get_answerable_note(request, reference)
    if note.resolution == NoteResolution.TAKEN:
        return redirect("plans:note", reference)
    if note.record is not None:
        return record_views.decision_page(request, note)
    if note.task is not None:
        return task_views.decision_page(request, note)
    return _revise_section(request, note, user)


def _revise_section(request: MemberRequest, note: Note, user: User) -> HttpResponseBase:
    targets = _list_writable_sections(note, user)
    into = _get_target_section(request, note, targets)
    initial = _get_revision_initial(note, into)
    merged = merge.Merge(initial["text"], [])
    if note.type == NoteType.CHANGE and into == note.section:
        merged = queries.merge_into_latest(into, note.revision, note.proposed)
    form = AcceptNoteForm(form_pages.get_post_data(request), initial={**initial, "text": merged.text})
    if not into.is_public:
        form.fields["text"].label = _("Section text")
    if form_pages.run_form_action(
        form, lambda: messages.success(request, format_acceptance(_save_accepted_note(note, user, form, into)))
    ):
        return views.redirect_to_section(into)
    if getattr(form, "status", 0) == form_pages.STATUS_CONFLICT:
        # Sending the form again must not undo what a colleague saved meanwhile.
        data = form.cleaned_data
        merged = queries.merge_into_latest(into, data["revision"] or note.revision, data["text"])
        for name, value in (("text", merged.text), ("revision", initial["revision"]), ("seen", initial["seen"])):
            form.data = copy_with_value(form.data, name, str(value))
    context = {
        "title": _("Decide on a proposal"),
        "lede": into.contribution.title,
        "pieces": moderation_engine.diff_texts(into.contribution.text, str(form["text"].value() or "")),
        "conflicts": merged.conflicts,
        "proposals": [rival for rival in queries.list_rivals(note) if notes_rules.can_see(rival, user)],
        "targets": targets,
        "into": into,
        **_build_note_context(note),
    }
    return views.render_section_form(request, form, note.section, "plans/work/accept_note.html", **context)


def _list_writable_sections(note: Note, user: User) -> list[tree.SectionNode]:
    nodes = tree.build_tree(note.section.plan, is_staff=True).nodes
    can_manage = rules.can_manage(note.section.plan, user)
    # The outcome names the section, so the note's readers must be able to see it.
    is_private = not note.section.is_public and not note.contribution.is_public and not note.awaits_moderation
    candidates = [node for node in nodes if is_private or node.section.is_public or node.section == note.section]
    return [node for node in candidates if can_manage or rules.is_section_owner(node.section, user)]


def _get_target_section(request: HttpRequest, note: Note, targets: list[tree.SectionNode]) -> Section:
    """Return the section named by `?into=`, or the note's own. Raises Http404 if it is not in `targets`."""
    reference = request.GET.get("into", "")
    if not reference or reference == note.section.contribution.reference:
        return note.section
    section = or_404(next((node.section for node in targets if node.section.contribution.reference == reference), None))
    section.plan = note.section.plan
    return section


def _get_revision_initial(note: Note, into: Section) -> dict[str, Any]:
    pending = lifecycle_queries.get_pending_revision(into.contribution)
    return {
        **get_section_initial(into.contribution, into),
        **(pending.content if pending else {}),
        "revision": (pending or into.contribution).number,
        "seen": lifecycle_queries.get_version(into.contribution),
        "why": queries.suggest_reason(note),
    }


def _save_accepted_note(note: Note, user: User, form: AcceptNoteForm, into: Section) -> Note:
    data = form.cleaned_data
    return actions.accept_note(
        note=note,
        user=user,
        content=select_content(data),
        why=data["why"],
        words=data["answer"],
        seen=data["seen"] or 0,
        into=into,
        note_seen=data["note_seen"],
    )


def format_acceptance(note: Note) -> str:
    if note.taken_into and note.taken_into.contribution.has_waiting_revision:
        return _("Note incorporated: your version of the section is awaiting approval.")
    return _("The section is updated.")
