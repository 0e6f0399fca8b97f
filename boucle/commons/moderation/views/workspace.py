"""Render the moderation page: the queue, one item (a contribution to decide on) and its decision form."""

from dataclasses import dataclass
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.moderation import rules
from boucle.commons.moderation.enums import Tab
from boucle.commons.moderation.forms import DecisionForm
from boucle.commons.moderation.queries import item as moderation_item
from boucle.commons.moderation.queries import queue as moderation_queue
from boucle.commons.moderation.queries import unconfirmed
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import layout

EXERCISE_NATURES = (Nature.EXERCISE, Nature.TEST)


@dataclass(frozen=True)
class DecisionFailure:
    message: str
    meanwhile: moderation_item.HistoryEntry | None = None  # what somebody else did while the page was open


def get_tab(request: HttpRequest) -> Tab:
    value = request.POST.get("vue") or request.GET.get("vue") or ""
    return Tab(value) if value in Tab.values else Tab.MINE


def get_item_or_404(request: HttpRequest, reference: str) -> Contribution:
    """Return the fiche with this reference, without following merges. Raises PermissionDenied if out of scope."""
    rules.check_moderate(current_user.get_member(request))
    contribution = lifecycle_queries.find_by_reference(reference)
    if contribution is None or contribution.erased_at is not None:
        raise Http404(_("No listing has this reference."))
    rules.check_see(contribution, current_user.get_member(request))
    return contribution


def build_item_url(row: Contribution | str, tab: Tab) -> str:
    reference = row if isinstance(row, str) else row.reference
    return reverse("moderation:item", args=[reference]) + build_tab_query(tab)


def build_tab_query(tab: Tab) -> str:
    return "" if tab == Tab.MINE else f"?vue={tab.value}"


def _read_display_options(request: HttpRequest) -> dict[str, bool]:
    return {"is_side_by_side": "cote" in request.GET, "is_whole": "entiere" in request.GET}


def render_workspace(
    request: HttpRequest,
    contribution: Contribution | None,
    *,
    form: DecisionForm | None = None,
    failure: DecisionFailure | None = None,
    contacts: list[Contact] | None = None,
    status: int = 200,
) -> HttpResponse:
    """Render the page for a contribution. Without one, open the queue's first item."""
    user, tab = current_user.get_member(request), get_tab(request)
    queue = moderation_queue.build_queue(user, tab)
    url, after = reverse("moderation:pending"), request.GET.get("apres", "")
    references = queue.get_page(shown=contribution.reference if contribution else "", after=after)
    is_start = contribution is None
    if contribution is None and references:
        contribution = lifecycle_queries.find_by_reference(references[0])
    item = moderation_item.build_item(contribution, user) if contribution is not None else None
    set_page_context(request, user)
    entries = moderation_queue.list_queue_entries(references, user)
    context = {
        "queue": queue,
        "to_confirm": unconfirmed.select_to_confirm(user).count(),
        "tabs": [(each, queue.counts[each.value], url + build_tab_query(each)) for each in Tab],
        "tab": tab,
        "tab_query": build_tab_query(tab),
        "entries": entries,
        "entry": _get_queue_entry(contribution, entries, user),
        "next_page": references[-1] if references and references[-1] != queue.order[-1] else "",
        "is_first_page": not references or references[0] == queue.order[0],
        "is_start": is_start,
        "item": item,
        "form": form or DecisionForm(),
        "failure": failure,
        "contacts": contacts,
        **_read_display_options(request),
        **_build_exercise_context(contribution, is_start=is_start),
        **(_build_item_context(item, queue) if item else {}),
    }
    return render(request, "moderation/workspace.html", context, status=status)


def _build_exercise_context(contribution: Contribution | None, *, is_start: bool) -> dict[str, bool]:
    """Return the template flags for an item that belongs to an exercise.

    The `exercise` flag shows a banner saying that nothing on the page is real. The banner is not shown on the whole
    queue (`is_start`), which also lists real items.
    """
    is_exercise = contribution is not None and contribution.nature in EXERCISE_NATURES
    return {"exercise": is_exercise and not is_start, "is_exercise_item": is_exercise}


def _get_queue_entry(
    contribution: Contribution | None, entries: list[moderation_queue.QueueEntry], user: User
) -> moderation_queue.QueueEntry | None:
    if contribution is None:
        return None
    return (
        next((entry for entry in entries if entry.row.pk == contribution.pk), None)
        or moderation_queue.list_queue_entries([contribution.reference], user)[0]
    )


def _build_item_context(item: moderation_item.UnderReview, queue: moderation_queue.Queue) -> dict[str, Any]:
    index = queue.find_index(item.row.reference)
    previous, following = queue.get_neighbours(item.row.reference)
    return {
        "position": index + 1 if index is not None else None,
        "previous": previous,
        "following": following,
        "can_hold": item.can_decide,
        "can_edit": moderation_item.can_edit(item),
        "is_author_reached": messages_actions.can_notify_author(item.row),
    }


def set_page_context(request: HttpRequest, user: User) -> None:
    """If the page has no territory, use the user's first territory, or the nearest enclosing one that is public."""
    scope = accounts_queries.list_scopes(user).first()
    if scope is not None and getattr(request, "territory", None) is None:
        layout.set_page_context(request, scope.territory, None)


def set_subpage_context(request: HttpRequest, contribution: Contribution | None = None) -> dict[str, Any]:
    """Set the layout of a page that is reached from the queue, and return its links back to the queue."""
    set_page_context(request, current_user.get_member(request))
    tab = get_tab(request)
    context: dict[str, Any] = {"tab": tab, "tab_query": build_tab_query(tab)}
    if contribution is not None:
        is_exercise = contribution.nature in EXERCISE_NATURES
        context |= {"row": contribution, "back": build_item_url(contribution, tab), "exercise": is_exercise}
    return context
