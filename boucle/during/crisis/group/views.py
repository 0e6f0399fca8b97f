"""The communes of a group's crisis, and the items that pass between rooms."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis import queries as crisis_queries
from boucle.during.crisis import rules
from boucle.during.crisis.enums import TransferOutcome
from boucle.during.crisis.group import actions, escalated, queries, transfers
from boucle.during.crisis.maps import places
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.views import RoomContext, build_page_context, get_room_context, room_view, staff_view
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

KEEP = "keep"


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
        return transfers.describe(actions.take_over(item=record, situation=crisis, user=user)).url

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
        "is_movable": record is not None and transfers.describe(record).is_movable,
        "callers": actions.read_callers(escalated=each, user=user),
        "staff": [member for rank in staff for member in rank],
    }


class DestinationForm(forms.Form):
    to = forms.ChoiceField(
        label=gettext_lazy("Crisis room"),
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Choose one of these answers.")},
    )

    def __init__(self, *args: Any, choices: list[tuple[str, str]], **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["to"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = choices


class AnswerForm(forms.Form):
    do = forms.ChoiceField(choices=[(each, each) for each in (TransferOutcome.ACCEPTED, TransferOutcome.DECLINED)])


@staff_view("GET", "POST")
def pass_on(request: HttpRequest, kind: str, number: int) -> HttpResponseBase:
    """Offer a signal, a request for help or a person to another crisis room, or take the offer back."""
    item = transfers.find_item(kind, number)
    if item is None:
        raise Http404
    held = transfers.describe(item)
    current_user.check_room_right(request, held.territory.pk)
    layout.set_page_context(request, held.territory, held.situation)
    user = current_user.get_member(request)
    destinations = {str(each.pk): each for each in transfers.select_destinations(held)}
    choices = [(key, each.located_name) for key, each in destinations.items()]
    if transfers.select_waiting().filter(transfers.match_item(item)).exists():
        choices.append((KEEP, _("None: keep it here")))

    def save(data: dict[str, Any]) -> None:
        if data["to"] == KEEP:
            actions.withdraw(item=item, user=user)
        else:
            actions.pass_on(item=item, to=destinations[data["to"]], user=user)

    return form_page(
        request,
        DestinationForm,
        form_options={"choices": choices},
        save=save,
        next_url=held.url,
        template="crisis/transfers/pass_on.html",
        title=_("Pass to another crisis room"),
        lede=_("It stays yours until they accept it."),
        cancel_url=held.url,
        held=held,
        has_choices=bool(choices),
    )


@room_view("GET", "POST")
def transfer_detail(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Read what is offered to this room, and accept or decline it."""
    transfer = get_object_or_404(ctx.room.transfers, pk=pk)
    is_waiting = transfers.select_waiting().filter(pk=pk).exists()

    def answer(data: dict[str, Any]) -> str:
        if data["do"] == TransferOutcome.ACCEPTED:
            return transfers.describe(actions.accept(transfer=transfer, user=ctx.user)).url
        actions.decline(transfer=transfer, user=ctx.user)
        return reverse("crisis:board", args=[ctx.room.pk])

    return form_page(
        request,
        AnswerForm,
        save=answer,
        next_url=lambda url: url,
        success=_("Your answer is recorded."),
        template="crisis/transfers/transfer.html",
        transfer=transfer,
        is_waiting=is_waiting,
        held=transfers.describe(transfer.item),
        texts=transfers.list_texts(transfer.item) if is_waiting else [],
        **build_page_context(ctx),
    )
