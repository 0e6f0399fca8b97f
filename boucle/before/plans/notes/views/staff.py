"""Views in which section editors answer or accept notes."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules, views
from boucle.before.plans.enums import NoteFate, NoteType
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions, queries
from boucle.before.plans.notes.forms import AnswerForm
from boucle.before.plans.sections import tree
from boucle.before.plans.sections.forms import AcceptNoteForm, get_section_initial, select_content
from boucle.commons.moderation import engine as moderation_engine
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout


@member_view("GET")
def pending_note_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a plan's unanswered notes, oldest first."""
    plan, _user = views.get_managed_plan(request, slug)
    shown_notes = [queries.build_note_display(note) for note in queries.list_unanswered_notes(plan)]
    return views.render_plan_page(request, "plans/work/notes.html", {"plan": plan, "notes": shown_notes})


def _get_answerable_note(request: HttpRequest, reference: str) -> tuple[Note, User]:
    note = views.get_public_note_or_404(reference)
    rules.check_write(note.section, request.user)
    layout.set_nearest_page_context(request, note.section.plan.territory)
    return note, current_user.get_member(request)


@member_view("GET", "POST")
def answer_note(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Answer or decline a note, and notify its author."""
    note, user = _get_answerable_note(request, reference)
    url = reverse("plans:note", args=[reference])
    return form_actions.form_page(
        request,
        AnswerForm,
        form_options={"initial": {"fate": NoteFate.ANSWERED, "answer": note.answer}},
        template="plans/work/answer.html",
        title=_("Answer a note"),
        lede=_("Your answer is public. The author receives it by email if they left an address."),
        submit_label=_("Answer"),
        cancel_url=url,
        guards_enter=True,
        save=lambda data: actions.answer_note(note=note, user=user, fate=NoteFate(data["fate"]), words=data["answer"]),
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
    if note.fate == NoteFate.TAKEN:
        return redirect("plans:note", reference)
    targets = _list_writable_sections(note, user)
    into = _get_target_section(request, note, targets)
    last = lifecycle_queries.get_version(into.contribution)
    form = AcceptNoteForm(
        form_actions.get_post_data(request), initial={**_get_revision_initial(note, into), "seen": last}
    )
    if form_actions.run_form_action(form, lambda: _save_accepted_note(note, user, form, into)):
        messages.success(request, _get_accepted_message(note, user))
        return views.redirect_to_section(into)
    if getattr(form, "status", 0) == form_actions.STATUS_CONFLICT:
        form.set_seen_version(last)
    context = {
        "title": _("Incorporate a note"),
        "lede": _("This is the section’s next version. Read it in full: it will be public."),
        "submit_label": _("Take it up"),
        "cancel_url": reverse("plans:note", args=[reference]),
        "pieces": moderation_engine.diff_texts(into.contribution.text, str(form["text"].value() or "")),
        "targets": targets,
        "into": into,
        **_build_note_context(note),
    }
    return views.render_section_form(request, form, note.section, "plans/work/accept_note.html", **context)


def _list_writable_sections(note: Note, user: User) -> list[tree.SectionNode]:
    nodes = tree.build_tree(note.section.plan, is_staff=True).nodes
    can_manage = rules.can_manage(note.section.plan, user)
    candidates = [node for node in nodes if node.section.contribution.is_public or node.section.pk == note.section.pk]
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
    contribution = into.contribution
    fields = get_section_initial(contribution, into)
    if note.variety == NoteType.CHANGE and into == note.section:
        fields["text"] = note.proposed
    return {**fields, "why": _("Based on a note: “%(title)s”") % {"title": note.contribution.title}}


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
    )


def _get_accepted_message(note: Note, user: User) -> str:
    if rules.can_manage(note.section.plan, user):
        return _("Note incorporated: the section is updated, and the note shows this.")
    return _("Note incorporated: your version of the section is awaiting approval.")
