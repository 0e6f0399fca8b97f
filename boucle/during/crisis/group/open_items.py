"""The open items of transfers that wait for an answer."""

from datetime import timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases import engine as cases_engine
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.group import transfers
from boucle.during.crisis.models import Signal, Transfer
from boucle.during.crisis.people.open_items import rank_status
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core.open_items import Words
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.open_items.enums import Rank
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

ANSWER_WITHIN = timedelta(minutes=15)
MAX_TITLE_LENGTH = 200
RELATED = (
    "holder",
    "signal__room__situation__territory",
    "need__contribution__territory",
    "party__situation__territory",
)


def list_kinds() -> list[ItemKind]:
    kind = ItemKind(
        name="transfer",
        label=gettext_lazy("Transfers to accept"),
        records=Transfer.objects.select_related(*RELATED),
        is_open=Q(Exists(transfers.select_waiting().filter(pk=OuterRef("pk")))),
        columns=name_columns(
            "room holder offered_at offered_by",
            territory="room__situation__territory",
            urgency="signal__urgency",
            is_guessed="signal__is_guessed",
            urgent_since="need__urgent_since",
            status="party__status",
            source="party__source",
        ),
        build=_build,
        describe=_describe,
        watches=[
            Watch(Transfer),
            Watch(Signal, "signal"),
            Watch(Need, "need"),
            Watch(Contribution, "need", changing="state"),
            Watch(Case, "party", changing="merged_into status source"),
            Watch(Situation, "room", changing="closed_at territory"),
        ],
    )
    return [kind]


def _find_urgent_rank(transfer: Any) -> Rank | None:
    if transfer.urgency == Urgency.HIGH:
        return Rank.POSSIBLE_DANGER if transfer.is_guessed else Rank.DANGER
    if transfer.status in cases_engine.EMERGENCIES:
        return rank_status(transfer.status, transfer.source)
    return Rank.POSSIBLE_DANGER if transfer.urgent_since else None


def _build(transfer: Any) -> Facts:
    rank = _find_urgent_rank(transfer)
    is_urgent = rank is not None
    due_at = transfer.offered_at + ANSWER_WITHIN if transfer.offered_by else None
    return Facts(
        territory_id=transfer.territory,
        situation_id=transfer.room,
        holder_id=transfer.holder,
        since=transfer.offered_at,
        due_at=None if is_urgent else due_at,
        attend_at=[transfer.offered_at if is_urgent else due_at],
        is_urgent=is_urgent,
        urgent_rank=Rank.OTHER if rank is None else rank,
    )


def _describe(transfer: Transfer) -> Words:
    held = transfers.describe(transfer.item)
    title = Truncator(held.title).chars(MAX_TITLE_LENGTH)
    status = _("passed on by %(place)s") % {"place": transfer.holder.name}
    return Words(
        title=f"{title} ({held.address})" if held.address else title,
        discreet_title=held.reference,
        status=status if transfer.offered_by_id else _("may concern your commune"),
        url=reverse("crisis:transfer", args=[transfer.room_id, transfer.pk]),
    )
