"""The site's pages about its standby laptop: pairing, hand-back by file, conflicts and the procedure."""

from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.administrator import administrator_required
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.params import get_post_int
from boucle.standby.journals import changes, comparison, queries
from boucle.standby.journals.actions import conflicts, receive
from boucle.standby.laptop import state
from boucle.standby.models import Conflict, StandbyError
from boucle.standby.pairing import actions
from boucle.standby.pairing.queries import describe_status


@member_view("GET", "POST")
def overview(request: MemberRequest) -> HttpResponse:
    """Show the standby laptop's state and conflicts. POST settles one, or receives a hand-back file."""
    user = request.user
    if request.method == "POST":
        try:
            messages.success(
                request, _settle_posted_conflict(request, user) if "keep" in request.POST else _receive_upload(request)
            )
        except StandbyError as error:
            messages.error(request, str(error))
        return redirect("standby:overview")
    visible = queries.list_conflicts(user)
    context = {
        "conflicts": [_build_conflict_context(each) for each in visible.filter(settled_at=None)],
        "settled": [_build_conflict_context(each) for each in visible.exclude(settled_at=None)],
    }
    return render(request, "standby/overview.html", context)


def _build_conflict_context(conflict: Conflict) -> dict[str, Any]:
    group = [changes.parse_change(each) for each in conflict.changes]
    return {
        "row": conflict,
        "tables": list(
            zip(
                map(comparison.describe_row, group),
                map(comparison.list_column_differences, conflict.changes),
                strict=True,
            )
        ),
        "seen": comparison.compute_digest(group[0]),
        "is_deleted_on_laptop": group[0].new is None,
        "is_published_on_site": not conflict.is_laptop_chosen and changes.is_draft_published_on_site(group[0]),
        "is_missing_on_site": not conflict.settled_at and comparison.load_site_row(group[0]) is None,
    }


def _settle_posted_conflict(request: HttpRequest, user: User) -> str:
    conflict = get_object_or_404(queries.list_conflicts(user), pk=get_post_int(request, "conflict"))
    use_laptop = request.POST["keep"] == "laptop"
    seen = request.POST.get("seen", "")
    conflicts.settle_conflict(conflict=conflict, user=user, use_laptop=use_laptop, seen=seen)
    return _("The conflict is settled.")


def _receive_upload(request: HttpRequest) -> str:
    file = request.FILES.get("file")
    return receive.format_outcome(*receive.receive_file(file=file or b""))


@administrator_required
def pairing(request: HttpRequest) -> HttpResponse:
    """Create a pairing code and show it once, or revoke the laptop."""
    if "revoke" in request.POST:
        actions.revoke_laptop()
        messages.success(request, _("The laptop’s key is revoked."))
        return redirect("standby:overview")
    code = actions.create_pairing_code() if request.method == "POST" else ""
    return render(request, "standby/pairing.html", {"code": code, "origin": settings.ORIGIN, **describe_status()})


@require_safe
def procedure(request: HttpRequest) -> HttpResponse:
    """Show the one-page procedure to print, on the site and on the laptop."""
    origin = state.load().site if state.is_laptop() else settings.ORIGIN
    port = request.get_port() if state.is_laptop() else state.DEFAULT_PORT
    return render(request, "standby/procedure.html", {"origin": origin, "port": port})
