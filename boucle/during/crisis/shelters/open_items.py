"""The open items of shelters: those in use, and the needs noted in their registers."""

from datetime import datetime, timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Subquery
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.models import Shelter, Stay, Zone
from boucle.during.crisis.shelters import use
from boucle.during.crisis.shelters.queries import HAS_UNMET_NEEDS, IS_IN_USE, format_occupancy
from boucle.foundation.core.open_items import Words, if_past
from boucle.foundation.open_items.enums import Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

NEED_DEADLINE = timedelta(minutes=30)


def list_kinds() -> list[ItemKind]:
    return [_declare_shelters(), _declare_needs()]


def _declare_shelters() -> ItemKind:
    needy = Stay.objects.filter(HAS_UNMET_NEEDS, shelter=OuterRef("pk"))
    doubtful = Stay.objects.filter(shelter=OuterRef("pk"), is_superseded=False, case__similar_to__isnull=False)
    return ItemKind(
        name="shelter",
        label=gettext_lazy("Shelters in use"),
        records=Shelter.objects.annotate(has_needs=Exists(needy), has_doubts=Exists(doubtful), **_name_use_columns()),
        is_open=IS_IN_USE,
        columns=name_columns(
            "room opened_at closed_at confirmed_at", territory="room__situation__territory", **_name_use_columns()
        ),
        build=_build_shelter,
        describe=_describe_shelter,
        watches=[
            Watch(Shelter),
            Watch(Stay, field="shelter", changing="left_at"),
            Watch(Zone, "room", field="room"),
            Watch(Situation, "room", changing="closed_at territory"),
        ],
    )


def _name_use_columns() -> dict[str, Any]:
    present = Stay.objects.filter(shelter=OuterRef("pk"), left_at=None).order_by("arrived_at")
    return use.name_columns() | {"oldest_at": Subquery(present.values("arrived_at")[:1])}


def _build_shelter(shelter: Any) -> Facts:
    return Facts(
        territory_id=shelter.territory,
        situation_id=shelter.room,
        tab=Tab.WAITING if shelter.closed_at else Tab.ONGOING,
        since=shelter.opened_at,
        attend_at=[shelter.closed_at or _find_question_time(shelter)],
        is_urgent=shelter.closed_at is not None,
        is_danger=False,
    )


def _find_question_time(shelter: Any) -> datetime | None:
    """Return when to ask whether those in its register are still there."""
    lapses_at = shelter.oldest_at and use.find_lapse(shelter, shelter.oldest_at, shelter.confirmed_at)
    return lapses_at - use.ASK_BEFORE if lapses_at else None


def _describe_shelter(shelter: Any) -> Words:
    if shelter.closed_at:
        state = _("Shelter closed")
    elif shelter.is_full:
        state = _("Shelter full")
    else:
        state = ""
    question = _("are they still there?") if if_past(_find_question_time(shelter)) else ""
    if shelter.closed_at:
        question = _("find them a place, or record that they left")
    needs = _("unmet needs") if shelter.has_needs else ""
    doubts = _("a household may be counted twice") if shelter.has_doubts else ""
    return Words(
        title=shelter.name,
        status=", ".join(filter(None, [state, format_occupancy(shelter), needs, doubts, question])),
        url=reverse("crisis:shelter", args=[shelter.room_id, shelter.pk]),
        is_assignable=False,
    )


def _declare_needs() -> ItemKind:
    return ItemKind(
        name="shelter_need",
        label=gettext_lazy("Needs noted in shelters"),
        records=Stay.objects.select_related("shelter"),
        is_open=HAS_UNMET_NEEDS,
        columns=name_columns("arrived_at", room="shelter__room", territory="shelter__room__situation__territory"),
        build=lambda stay: Facts(
            territory_id=stay.territory,
            situation_id=stay.room,
            since=stay.arrived_at,
            due_at=stay.arrived_at + NEED_DEADLINE,
            attend_at=[stay.arrived_at + NEED_DEADLINE],
            is_shared=True,
        ),
        describe=lambda stay: Words(
            title=Truncator(stay.needs).chars(200),
            discreet_title=_("Needs noted at the shelter"),
            status=_("unmet, and the household has left") if stay.left_at else _("unmet needs"),
            url=reverse("crisis:shelter", args=[stay.shelter.room_id, stay.shelter_id]),
            owner=stay.shelter.name,
        ),
        watches=[
            Watch(Stay),
            Watch(Shelter, "shelter", changing="room"),
            Watch(Situation, "shelter__room", changing="territory"),
        ],
    )
