"""The communes of a group's crisis, and the emergencies that reach the group."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.during.crisis import queries as crisis_queries
from boucle.during.crisis import rules
from boucle.during.crisis.group import actions, escalated, queries
from boucle.during.crisis.maps import places
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.transfers import actions as transfers_actions
from boucle.during.crisis.transfers import queries as transfers_queries
from boucle.during.crisis.views import build_page_context, get_room_context, staff_view
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.live import fragments
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.enums import GroupAccess, Level

MAX_ESCALATED = 20  # on one page; each is logged as read


def list_open_rooms(user: accounts_queries.AnyUser, event: queries.Event) -> set[int]:
    """Return the ids of the event's crises whose room the member may enter."""
    visible = accounts_queries.list_covered_territories(crisis_queries.select_room_scopes(user), GroupAccess.NAMES)
    return set(Situation.objects.filter(pk__in=event.crisis_ids, territory__in=visible).values_list("pk", flat=True))


@staff_view("GET")
def group_board(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show each commune of a group's crisis, with one map. The communes' own staff may follow it too."""
    crises = Situation.objects.exclude(territory__level=Level.COMMUNE).select_related("territory")
    situation = get_object_or_404(crises, pk=min(number, accounts_queries.MAX_ID))
    if situation.merged_into_id:
        return redirect("crisis:group_board", situation.merged_into_id)
    context: dict[str, Any] = {"situation": situation, "place": situation.territory, "base": "site/work.html"}
    if accounts_rules.can(request.user, Right.SEE, territory_id=situation.territory_id, theme_id=None):
        context |= build_page_context(get_room_context(request, number)) | {"base": "crisis/room.html"}
    elif commune := rules.find_following_commune(situation, request.user):
        layout.set_page_context(request, commune, None)
    else:
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.SEE])
    context |= fragments.share(request, ("communes", situation.pk), lambda: _summarize(situation))
    context["columns"] = list(queries.BOARD_COLUMNS.values())
    context["open_rooms"] = list_open_rooms(request.user, context["event"])
    return render(request, "crisis/group/board.html", context)


def _summarize(situation: Situation) -> dict[str, Any]:
    """The staff of every commune reload this page, so they share one computation."""
    event = queries.load_event(situation)
    shown = places.list_event_places(event.crisis_ids)
    return {"event": event, "places": shown, "map": places.build_map(situation.territory, shown, []) if shown else None}


class TakeOverForm(forms.Form):
    item = forms.CharField(max_length=60)
    crisis = forms.IntegerField(min_value=1, max_value=accounts_queries.MAX_ID)


@staff_view("GET", "POST")
def escalated_list(request: HttpRequest) -> HttpResponseBase:
    """Read the emergencies that another room of the group holds, and move one to the member's own."""
    user = current_user.get_member(request)
    own = crisis_queries.list_visible_territories(user)
    if not own:
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, own[0], None)
    waiting = {each.item.key: each for each in (*escalated.list_held(user), *escalated.list_escalated(user))}
    crises = Situation.objects.running().public().filter(territory__in=own).select_related("territory")

    def take_over(data: dict[str, Any]) -> str:
        record = waiting[data["item"]].find_record() if data["item"] in waiting else None
        crisis = crises.filter(pk=data["crisis"]).first()
        if record is None or crisis is None:
            raise NotAllowedError(_("This can no longer be passed to that crisis room."))
        return transfers_queries.describe(transfers_actions.take_over(item=record, situation=crisis, user=user)).url

    return form_page(
        request,
        TakeOverForm,
        save=take_over,
        next_url=lambda url: url,
        template="crisis/group/escalated.html",
        get_context=lambda: {"rows": [_read(each, user) for each in list(waiting.values())[:MAX_ESCALATED]]},
        more=max(0, len(waiting) - MAX_ESCALATED),
        crisis=crises.first(),
    )


def _read(each: escalated.Escalated, user: User) -> dict[str, Any]:
    record = each.find_record()
    staff = accounts_queries.list_responsible(each.item.territory_id, Q(post=Post.COORDINATOR))
    return {
        "escalated": each,
        "person": readings.read_person(each.item, user),
        "texts": each.list_texts(),
        "is_movable": record is not None and transfers_queries.describe(record).is_movable,
        "callers": actions.read_callers(escalated=each, user=user),
        "staff": [member for rank in staff for member in rank],
    }
