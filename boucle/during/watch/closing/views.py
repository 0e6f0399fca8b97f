"""The closing pages (choose, preview, close), and the page of a closed situation, which can reopen it."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.commons.moderation.actions import close, reopen
from boucle.commons.moderation.queries import situation as fiches
from boucle.commons.moderation.views import situation_frame as frame
from boucle.during.watch import actions as rooms
from boucle.during.watch.closing import actions, queries
from boucle.during.watch.closing.forms import ClosingForm
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.accounts import rules as members
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.models import Situation


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def close_situation(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    territory, user = frame.find_coordinated_territory(request, slug)
    situation = frame.managed(territory, name)
    if situation.is_closed:
        return redirect("moderation:situation_public", slug, name)
    room = rooms.open_room(situation)
    inventory, lots = queries.get_inventory(room), fiches.lots(situation)
    form = ClosingForm(request.POST or None, lots=lots, inventory=inventory)
    choices, step = form.get_choices(), request.POST.get("step") if form.is_valid() else "choose"
    if step == "close":
        return _close(request, situation, user, choices)
    context = {
        **frame.gather_situation_frame(request, situation),
        "form": form,
        "inventory": inventory,
        "choices": choices,
        "is_exercise": is_exercise(room),
        "lots": lots,
        "kept_themes": choices.hand_over.theme_ids,
        "kept_fiches": choices.hand_over.contribution_ids,
        "can_hand_over": fiches.can_hand_over(situation),
    }
    if step == "choose":
        return render(request, "watch/closing/choose.html", context)
    context["preview"] = fiches.preview(situation, actions.add_matched_offers(situation, choices))
    context["kept_task_count"] = len(inventory.tasks) - len(choices.task_ids)
    return render(request, "watch/closing/preview.html", context)


def _close(request: HttpRequest, situation: Situation, user: User, choices: actions.Choices) -> HttpResponseBase:
    def close_and_archive() -> None:
        close.finish_situation(situation=actions.close_situation(situation=situation, user=user, choices=choices))

    done = _("“%(name)s” is closed. To follow up what is still open, or to reopen it, go to Situations.")
    is_closed = attempts.act(request, done % {"name": situation.name}, close_and_archive)
    route = "moderation:situation_public" if is_closed else "moderation:situation_close"
    return redirect(route, situation.territory.slug, situation.slug)


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def reopen_situation(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Everybody in the room sees what was left open; only a coordinator reopens."""
    inside = enter_room(request, get_object_or_404(Situation, territory__slug=slug, slug=name).pk)
    situation = inside.room.situation
    if request.method == "POST":
        reopen.restore_fiches(situation=actions.reopen_situation(situation=situation, user=inside.user))
        messages.success(request, _("The situation is reopened."))
    if request.method == "POST" or not situation.is_closed:
        return redirect("watch:board", situation.pk)
    inventory = queries.get_inventory(inside.room)
    context = {
        "groups": [group for group in inventory.groups if group.kind != "notice"],  # listed below, with their buttons
        "alerts": inventory.alerts,
        "notices": inventory.notices,
        "can_reopen": members.can_coordinate(inside.user, situation.territory_id),
    }
    return render_room(request, inside, "watch/closing/closed.html", context)
