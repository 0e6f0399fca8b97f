"""Pass an item to another room, and answer what another room passes."""

from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import TransferOutcome
from boucle.during.crisis.transfers import actions, queries
from boucle.during.crisis.views import RoomContext, build_page_context, room_view, staff_view
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.situations.views import layout

KEEP = "keep"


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
    item = queries.find_item(kind, number)
    if item is None:
        raise Http404
    held = queries.describe(item)
    current_user.check_room_right(request, held.territory.pk)
    layout.set_page_context(request, held.territory, held.situation)
    user = current_user.get_member(request)
    destinations = {str(each.pk): each for each in queries.select_destinations(held)}
    choices = [(key, each.located_name) for key, each in destinations.items()]
    if queries.select_waiting().filter(queries.match_item(item)).exists():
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
    is_waiting = queries.select_waiting().filter(pk=pk).exists()

    def answer(data: dict[str, Any]) -> str:
        if data["do"] == TransferOutcome.ACCEPTED:
            return queries.describe(actions.accept(transfer=transfer, user=ctx.user)).url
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
        held=queries.describe(transfer.item),
        texts=queries.list_texts(transfer.item) if is_waiting else [],
        **build_page_context(ctx),
    )
