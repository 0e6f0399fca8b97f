"""Public views to submit a note without an account, follow it by private link, and read it."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.before.plans import queries, rules, views
from boucle.before.plans.enums import NoteType
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions
from boucle.before.plans.notes import queries as notes_queries
from boucle.before.plans.notes.engine import plain_text
from boucle.before.plans.notes.forms import ReviseNoteForm, SubmitNoteForm
from boucle.before.plans.sections import tree
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages, page_cache, text
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations.views import layout

MAX_PASSAGE_LENGTH = 300


class NotePages(ContributionPages):
    app_name = "plans"
    templates = {"propose": "plans/contribution/propose.html", "follow": "plans/contribution/follow.html"}
    my_label = gettext_lazy("my note")
    your_label = gettext_lazy("your note")
    receipt_title = gettext_lazy("Thank you, we have received your note")
    what_follows = gettext_lazy("After review by a referent, it appears next to the section, whose owner will reply.")
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    has_title = False

    def find(self, request: HttpRequest, secret: str) -> Note | None:
        note = queries.find_note_of_contribution(lifecycle_queries.find_by_secret(secret))
        if note is not None:
            layout.set_page_territory(request, note.section.plan.territory)
        return note

    def get_extra_context(self, own: Note) -> dict[str, Any]:
        return {
            "note": own,
            "shown": notes_queries.build_note_display(own),
            "section": own.section,
            "plan": own.section.plan,
        }

    def build_form(self, request: HttpRequest, own: Note) -> ReviseNoteForm:
        contribution = own.contribution
        initial = {
            **lifecycle_queries.get_latest_content(contribution),
            "seen": lifecycle_queries.get_version(contribution),
        }
        initial["proposed"] = plain_text.strip_markup(initial["proposed"])
        return ReviseNoteForm(form_pages.get_post_data(request), type_=NoteType(own.type), initial=initial)

    def save_form(self, own: Note, form: ReviseNoteForm, by: lifecycle_rules.Principal) -> None:
        data = form.cleaned_data
        fields = form.get_note_fields(lifecycle_queries.get_latest_content(own.contribution)["proposed"])
        actions.revise_note(note=own, text=data["text"], by=by, seen=data["seen"], word=data["word"], **fields)


PAGES = NotePages()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def annotate_section(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Submit a remark on a section. `?passage=` prefills the quoted passage."""
    passage = text.clean_line(request.GET.get("passage", ""))[:MAX_PASSAGE_LENGTH]
    return _handle_note_form(request, reference, NoteType.REMARK, _("Annotate this section"), passage)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def propose_text(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Propose a new text for a section, starting from the current one."""
    return _handle_note_form(request, reference, NoteType.CHANGE, _("Propose another text"))


def _handle_note_form(
    request: HttpRequest, reference: str, type_: NoteType, title: str, passage: str = ""
) -> HttpResponseBase:
    section = _get_public_section(request, reference)
    row = section.contribution
    initial = {"passage": passage, "proposed": plain_text.strip_markup(row.text), "revision": row.number}
    form = SubmitNoteForm(
        form_pages.get_post_data(request), initial=initial, type_=type_, visitor=guard_rules.get_visitor(request)
    )

    def submit() -> ProposalResult:
        revision = notes_queries.resolve_revision(section, form.cleaned_data["revision"])
        return actions.submit_note(
            section=section,
            text=form.cleaned_data["text"],
            type_=type_,
            contact=form.contact(),
            by=lifecycle_rules.Principal(user=current_user.get_member_or_none(request)),
            form_key=form.cleaned_data["key"],
            revision=revision,
            **form.get_note_fields(notes_queries.get_revision_text(section, revision)),
        )

    context = {
        "title": title,
        "back": reverse("plans:section", args=[reference]),
        "back_label": _("Back to the section"),
        "section": section,
        "plan": section.plan,
        "is_change": type_ == NoteType.CHANGE,
        "node": tree.build_tree(section.plan, is_staff=False).find_node(section),
    }
    return PAGES.handle_proposal(request, form, submit, context)


def _get_public_section(request: HttpRequest, reference: str) -> Section:
    """Return a public section or raise Http404. Even staff cannot add notes to a draft."""
    section = views.get_readable_section(request, reference)
    if not section.is_public:
        raise Http404
    return section


@require_safe
def note_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a note and its outcome."""
    note = views.get_readable_note(request, reference)
    place = note.section.plan.territory
    layout.set_page_territory(request, place)
    context = {
        "shown": notes_queries.build_note_display(note),
        "note": note,
        "section": note.section,
        "plan": note.section.plan,
    }
    context |= {"can_see_section": rules.can_see(note.section, request.user)}
    context |= {"may_answer": request.user.is_authenticated and rules.can_write(note.section, request.user)}
    return page_cache.mark_public_if_anonymous(
        request, views.render_plan_page(request, "plans/note.html", context), place
    )
