"""The page on which a lesson, a workshop's card or a consultation's decision proposes a change to a plan."""

from collections.abc import Callable
from functools import partial

from django.http import Http404, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import queries, rules
from boucle.before.plans.enums import NoteResolution
from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions, targets
from boucle.before.plans.notes.forms import ProposalForm
from boucle.before.plans.notes.views import staff
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import form_actions


def proposal_page(
    request: MemberRequest,
    *,
    source: Contribution,
    addition: str,
    reason: str,
    back_url: str,
    on_created: Callable[[Contribution], object] | None = None,
) -> HttpResponseBase:
    """Offer the section named by `?section=`, or the likeliest one, with the Markdown `addition` at its end.

    Without a section, list those to choose from. The caller checks that the user may speak for `source`.
    """
    nodes = targets.list_targets(source, request.user)
    if "section" in request.GET or request.method == "POST":
        node = next((each for each in nodes if str(each.section.pk) == request.GET.get("section")), None)
    else:
        node = targets.suggest_target(nodes, source, addition)
    if node is None:
        if request.method == "POST":
            raise Http404
        context = {"nodes": nodes, "source": source, "reason": reason, "back_url": back_url}
        return render(request, "plans/work/choose_section.html", context)
    section, row = node.section, node.section.contribution
    initial = {"reason": reason, "proposed": f"{row.text}\n\n{addition}".strip(), "revision": row.number}
    form = ProposalForm(form_actions.get_post_data(request), initial=initial, is_public=section.is_public)
    propose = partial(actions.propose_change, section=section, user=request.user, source=source, on_created=on_created)
    return form_actions.form_page(
        request,
        form,
        template="plans/work/proposal.html",
        save=lambda data: propose(**data),
        success=lambda note: staff.format_acceptance(note) if note.taken_into else _("Your proposal is saved."),
        next_url=lambda note: _get_next_url(note, back_url, accept=form.cleaned_data["accept"]),
        node=node,
        source=source,
        back_url=back_url,
        may_write=rules.can_write(section, request.user),
    )


def _get_next_url(note: Note, back_url: str, *, accept: bool) -> str:
    if note.resolution == NoteResolution.TAKEN:
        return queries.build_section_url(note.section.contribution.reference)
    return reverse("plans:accept_note", args=[note.contribution.reference]) if accept else back_url
