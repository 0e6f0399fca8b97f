"""The open items of the list of people: each party in difficulty, and each evacuation that is not finished."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.db.models import Case, Count, Exists, Max, OuterRef, Q, When
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource, ZoneKind
from boucle.during.crisis.models import Party, Zone
from boucle.during.crisis.people import engine, queries
from boucle.during.mutual_aid.models import Callee
from boucle.during.mutual_aid.queries.callees import OPEN_CALLEE, URGENT_CALLEE
from boucle.foundation.core import clock, phones
from boucle.foundation.core.open_items import ItemSource, OpenItem, Person, if_past

MAX_IDLE = timedelta(minutes=30)  # of an evacuation in which nobody is marked
REFUSAL_DELAY = timedelta(hours=2)  # before somebody must go back
# An alarming SMS and a request for help are already emergencies of their own.
HAS_OWN_ITEM = Q(source__in=(StatusSource.SMS, StatusSource.REQUEST), status=PartyStatus.HELP)
IS_WAITING = Q(merged_into=None) & (
    Q(instruction=Instruction.LEAVE, status__in=(PartyStatus.TO_WARN, PartyStatus.WARNED))
    | (Q(instruction=Instruction.RETURN, status=PartyStatus.TO_WARN) & queries.IS_NAMED & ~Q(source=StatusSource.ROUND))
)
IS_URGENT = Q(status__in=engine.EMERGENCIES) & ~HAS_OWN_ITEM
NEXT_STEPS: dict[str, Any] = {
    PartyStatus.HELP: gettext_lazy("send help"),
    PartyStatus.MISSING: gettext_lazy("search for this person"),
    PartyStatus.TRANSPORT: gettext_lazy("send a vehicle"),
    PartyStatus.REFUSES: gettext_lazy("go back and persuade them"),
}


def list_item_sources() -> list[ItemSource]:
    return [_build_party_source(), _build_evacuation_source()]


def without_parties_in_difficulty(source: ItemSource) -> ItemSource:
    """Return an item source without the routine welfare calls to people who have an item here."""
    if source.kind != "welfare_call":
        return source
    parties = Party.objects.filter(situation=OuterRef("campaign__situation"), contact=OuterRef("contact"))
    return replace(source, rows=source.rows.filter(URGENT_CALLEE | ~Exists(parties.filter(status__in=engine.GRAVE))))


def find_call_page(callee: Callee) -> str:
    party = Party.objects.filter(situation=callee.campaign.situation_id or 0, contact=callee.contact_id).first()
    return reverse("crisis:party", args=[party.situation_id, party.merged_into_id or party.pk]) if party else ""


def _build_party_source() -> ItemSource:
    urgent_calls = Callee.objects.filter(
        OPEN_CALLEE, URGENT_CALLEE, campaign__situation=OuterRef("situation"), contact=OuterRef("contact")
    )
    parties = Party.objects.filter(
        ~Exists(urgent_calls), ~queries.IS_RELEASED, status__in=engine.GRAVE, merged_into=None
    )
    gravest = Case(*(When(status=status, then=at) for at, status in enumerate(engine.GRAVE)))
    return ItemSource(
        kind="party",
        label=_("Households and sites in difficulty"),
        rows=parties.filter(Q(situation__closed_at=None) | Q(status__in=engine.EMERGENCIES))
        .select_related("situation__territory", "taken_by")
        .order_by(Case(When(IS_URGENT, then=0), default=1), gravest, "status_at", "pk"),
        build=_build_party_item,
        territory_field="situation__territory",
        situation_field="situation",
        urgent=IS_URGENT,
        unattended=~HAS_OWN_ITEM,
    )


def _build_party_item(party: Party) -> OpenItem:
    assert party.status_at is not None
    has_own_item = party.status == PartyStatus.HELP and party.source in (StatusSource.SMS, StatusSource.REQUEST)
    is_urgent = party.status in engine.EMERGENCIES and not has_own_item
    due_at = party.taken_until or (party.status_at if is_urgent else party.status_at + REFUSAL_DELAY)
    need = party.get_status_display()
    public_part = party.address if party.kind == PartyKind.ADDRESS else party.street
    is_named = party.kind not in (PartyKind.SITE, PartyKind.ADDRESS)
    title = _join_title(need, party.name, party.address or party.street)
    country = party.situation.territory.country
    numbers = ", ".join(phones.format_for_display(each, country) for each in party.phones.splitlines())
    person = Person(title=title, phone=numbers, record=party)
    return OpenItem(
        key=f"party:{party.pk}",
        title=_join_title(need, "" if is_named else party.name, public_part),
        person=person if is_named else None,
        status=str(NEXT_STEPS[party.status]),
        url=reverse("crisis:party", args=[party.situation_id, party.pk]),
        territory_id=party.situation.territory_id,
        situation_id=party.situation_id,
        since=party.status_at,
        due_at=due_at if party.taken_until or not is_urgent else None,
        is_urgent=is_urgent,
        owner=str(party.taken_by or ""),
        unattended_since=None if has_own_item else if_past(due_at),
    )


def _join_title(need: str, *details: str) -> str:
    return " · ".join(filter(None, [need, *details]))


def _build_evacuation_source() -> ItemSource:
    parties = Party.objects.filter(zone=OuterRef("pk"), situation=OuterRef("room"))
    zones = Zone.objects.filter(
        Exists(parties.filter(IS_WAITING)), kind=ZoneKind.EVACUATED, room__situation__closed_at=None
    )
    return ItemSource(
        kind="evacuation",
        label=_("Evacuations under way"),
        rows=zones.select_related("room__situation"),
        build=_build_evacuation_item,
        territory_field="room__situation__territory",
        situation_field="room__situation",
        unattended=Q(created_at__lte=clock.now() - MAX_IDLE),
    )


def _build_evacuation_item(zone: Zone) -> OpenItem:
    parties = zone.parties.filter(situation=zone.room_id)
    found = parties.aggregate(count=Count("pk", filter=IS_WAITING), marked=Max("status_at"), tried=Max("tried_at"))
    due_at = max(filter(None, [zone.created_at, found["marked"], found["tried"]])) + MAX_IDLE
    status = ngettext("%(count)d door not cleared", "%(count)d doors not cleared", found["count"])
    if zone.ended_at:
        status = _("to tell of the return: %(count)d")
        due_at = max(due_at, zone.ended_at + MAX_IDLE)
    return OpenItem(
        key=f"evacuation:{zone.pk}",
        title=zone.title,
        status=status % {"count": found["count"]},
        url=reverse("crisis:people", args=[zone.room_id]),
        territory_id=zone.room.situation.territory_id,
        situation_id=zone.room_id,
        since=zone.created_at,
        due_at=due_at,
        unattended_since=if_past(due_at),
    )
