"""Bulk decisions, with a result per item."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.moderation import rules
from boucle.commons.moderation.actions import decide
from boucle.commons.moderation.enums import Tab
from boucle.commons.moderation.forms import BulkForm
from boucle.commons.moderation.queries import queue as moderation_queue
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.models import Contribution

MAX_ITEMS = 50  # per page and per decision


@member_view("GET", "POST")
def bulk_decide(request: MemberRequest) -> HttpResponse:
    """Apply one decision to several items of the queue."""
    rules.check_decide_somewhere(request.user)
    form = BulkForm(form_pages.get_post_data(request))
    chosen = request.POST.getlist("item")[:MAX_ITEMS]
    if form.is_bound and not chosen:
        form.add_error(None, _("Tick at least one listing."))
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _decide(request, form, chosen),
        next_url=lambda report: render(request, "moderation/bulk_report.html", report),
        render_form=lambda: _render_bulk(request, form, chosen=chosen, status=form_pages.get_form_status(form)),
    )


def _decide(request: HttpRequest, form: BulkForm, chosen: list[str]) -> dict[str, Any]:
    user = current_user.get_member(request)
    seen = dict(_parse_choice(each) for each in chosen)
    contributions = _list_visible(request, list(seen))
    outcomes = decide.decide_many(
        contributions=contributions,
        seen=[seen[contribution.reference] for contribution in contributions],
        verb=form.cleaned_data["verb"],
        user=user,
        reason=form.cleaned_data["reason"],
    )
    done = [outcome for outcome in outcomes if not outcome.error]
    return workspace.set_subpage_context(request) | {
        "verb": form.cleaned_data["verb"],
        "done": done,
        "refused": [outcome for outcome in outcomes if outcome.error],
        "gone": len(seen) - len(contributions),
    }


def _parse_choice(value: str) -> tuple[str, int | None]:
    """Split a value such as `7Q4K2ZB:3` into a reference and the version that the page showed."""
    reference, _colon, number = value.partition(":")
    return reference, parse_int(number, None)


def _list_visible(request: HttpRequest, references: list[str]) -> list[Contribution]:
    valid = [reference for reference in references if reference.isascii() and reference.isalnum()]
    contributions = {
        contribution.reference: contribution
        for contribution in moderation_queue.select_in_scope(current_user.get_member(request)).filter(
            reference__in=valid
        )
    }
    return [contributions[reference] for reference in references if reference in contributions]


def _render_bulk(
    request: HttpRequest, form: BulkForm, *, chosen: list[str] | None = None, status: int = 200
) -> HttpResponse:
    user = current_user.get_member(request)
    queue = moderation_queue.build_queue(user, workspace.get_tab(request))
    references = queue.get_page(after=request.GET.get("apres", ""), size=MAX_ITEMS)
    context = workspace.set_subpage_context(request) | {
        "form": form,
        "queue": queue,
        "tabs": [
            (tab, queue.counts[tab.value], reverse("moderation:bulk") + workspace.build_tab_query(tab)) for tab in Tab
        ],
        "entries": moderation_queue.list_queue_entries(references, user),
        "next_page": references[-1] if references and references[-1] != queue.order[-1] else "",
        "chosen": {_parse_choice(each)[0] for each in chosen or []},
    }
    return render(request, "moderation/bulk.html", context, status=status)
