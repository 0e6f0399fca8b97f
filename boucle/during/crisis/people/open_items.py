"""The open items of the list of people: each case in difficulty, and each evacuation that is not finished."""

from datetime import timedelta
from typing import Any

from django.db.models import Case as Switch
from django.db.models import Count, Exists, Max, OuterRef, Q, Subquery, When
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases import engine, queries
from boucle.during.cases.enums import MESSAGE, MUST_BE_FOUND, CaseKind, CaseStatus, Instruction, StatusSource
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import Message, Signal, Zone
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.needs import UNRESOLVED_NEED
from boucle.foundation.core import clock, phones
from boucle.foundation.core.open_items import ItemSource, OpenItem, Person, if_past

MAX_IDLE = timedelta(minutes=30)  # of an evacuation in which nobody is marked
REFUSAL_DELAY = timedelta(hours=2)  # before somebody must go back
LIFT_DELAY = timedelta(minutes=15)  # to read a request for transport where nobody has to leave
IS_WAITING = Q(merged_into=None) & (
    Q(instruction__in=MUST_BE_FOUND, status__in=(CaseStatus.TO_WARN, CaseStatus.WARNED))
    | (Q(instruction=Instruction.RETURN, status=CaseStatus.TO_WARN) & queries.IS_NAMED & ~Q(source=StatusSource.ROUND))
)
IS_URGENT = Q(status__in=engine.EMERGENCIES) & ~Q(status=CaseStatus.TRANSPORT, instruction="", may_wait=True)
NEXT_STEPS: dict[str, Any] = {
    CaseStatus.HELP: gettext_lazy("send help"),
    CaseStatus.MISSING: gettext_lazy("search for this person"),
    CaseStatus.TRANSPORT: gettext_lazy("send a vehicle"),
    CaseStatus.REFUSES: gettext_lazy("go back and persuade them"),
}


def list_item_sources() -> list[ItemSource]:
    return [_build_case_source(), _build_question_source(), _build_evacuation_source()]


def _build_case_source() -> ItemSource:
    cases = Case.objects.filter(~queries.IS_RELEASED, status__in=engine.GRAVE, merged_into=None, continued_as=None)
    # An urgent signal or request is the one item of the emergency, until it ends.
    alarms = Message.objects.filter(signal__in=Signal.objects.filter(queue.OPEN, queue.URGENT))
    requests = Need.objects.filter(UNRESOLVED_NEED, urgent_since__isnull=False)
    for items in (alarms, requests):
        roots = items.filter(case__isnull=False).order_by().values_list(Coalesce("case__merged_into", "case"))
        cases = cases.exclude(pk__in=roots)
    group = Case.objects.filter(Q(pk=OuterRef(OuterRef("pk"))) | Q(merged_into=OuterRef(OuterRef("pk"))))
    latest = StatusUpdate.objects.filter(case__in=group, status=OuterRef("status"), at=OuterRef("status_at"))
    gravest = Switch(*(When(status=status, then=at) for at, status in enumerate(engine.GRAVE)))
    return ItemSource(
        kind="party",
        label=_("Households and sites in difficulty"),
        rows=cases.filter(Q(situation__closed_at=None) | Q(status__in=engine.EMERGENCIES))
        .annotate(entered_by=Subquery(latest.values("user")[:1]), may_wait=Exists(latest.filter(may_wait=True)))
        .annotate(is_urgent=IS_URGENT)
        .select_related("situation__territory", "taken_by")
        .order_by(Switch(When(IS_URGENT, then=0), default=1), gravest, "status_at", "pk"),
        build=_build_case_item,
        territory_field="situation__territory",
        situation_field="situation",
        urgent=IS_URGENT,
        shared=Q(Exists(Listing.objects.filter(case=OuterRef("pk")))),
        unattended=Q(status__in=engine.GRAVE),
    )


def _build_case_item(case: Any) -> OpenItem:
    assert case.status_at is not None
    is_urgent = case.is_urgent
    delay = REFUSAL_DELAY if case.status == CaseStatus.REFUSES else LIFT_DELAY
    due_at = case.taken_until or (case.status_at if is_urgent else case.status_at + delay)
    need = case.get_status_display()
    public_part = case.full_address if case.kind == CaseKind.ADDRESS else case.street
    is_named = case.kind not in (CaseKind.SITE, CaseKind.ADDRESS)
    title = _join_title(need, case.name, case.full_address or case.street)
    country = case.situation.territory.country
    numbers = ", ".join(phones.format_for_display(each, country) for each in case.phones.splitlines())
    person = Person(title=title, phone=numbers, record=case)
    return OpenItem(
        key=f"party:{case.pk}",
        title=_join_title(need, "" if is_named else case.name, public_part),
        person=person if is_named else None,
        status=str(NEXT_STEPS[case.status]),
        url=reverse("crisis:party", args=[case.situation_id, case.pk]),
        territory_id=case.situation.territory_id,
        situation_id=case.situation_id,
        since=case.status_at,
        due_at=due_at if case.taken_until or not is_urgent else None,
        is_urgent=is_urgent,
        author_id=case.entered_by if is_urgent and not case.taken_until else None,
        owner=str(case.taken_by or ""),
        unattended_since=if_past(due_at),
    )


def _build_question_source() -> ItemSource:
    """An alarming SMS is left out, because its urgent signal asks the same question."""
    rows = Case.objects.filter(similar_to__isnull=False, key__startswith=f"{MESSAGE}:sms:", size=0, merged_into=None)
    asked = Message.objects.filter(case=OuterRef("pk"))
    return ItemSource(
        kind="shared_phone",
        label=_("SMS from a shared phone"),
        rows=rows.filter(Exists(asked), situation__closed_at=None, status_at=None)
        .select_related("situation")
        .annotate(asked_at=Subquery(asked.values("received_at")[:1]), signal_id=Subquery(asked.values("signal")[:1])),
        build=lambda row: OpenItem(
            key=f"shared_phone:{row.pk}",
            title=_("Whom is this SMS about?"),
            status=_("several people have this number"),
            url=f"{reverse('crisis:signal', args=[row.situation_id, row.signal_id])}#people",
            territory_id=row.situation.territory_id,
            situation_id=row.situation_id,
            since=row.asked_at,
        ),
        territory_field="situation__territory",
        situation_field="situation",
    )


def _join_title(need: str, *details: str) -> str:
    return " · ".join(filter(None, [need, *details]))


def _build_evacuation_source() -> ItemSource:
    cases = Case.objects.filter(zone=OuterRef("pk"), continued_as=None)
    zones = Zone.objects.filter(
        Exists(cases.filter(IS_WAITING)), kind=ZoneKind.EVACUATED, room__situation__closed_at=None
    )
    return ItemSource(
        kind="evacuation",
        label=_("Evacuations and returns under way"),
        rows=zones.select_related("room__situation"),
        build=_build_evacuation_item,
        territory_field="room__situation__territory",
        situation_field="room__situation",
        unattended=Q(created_at__lte=clock.now() - MAX_IDLE),
    )


def _build_evacuation_item(zone: Zone) -> OpenItem:
    cases = zone.cases.filter(continued_as=None)
    found = cases.aggregate(count=Count("pk", filter=IS_WAITING), marked=Max("status_at"), tried=Max("tried_at"))
    due_at = max(filter(None, [zone.created_at, found["marked"], found["tried"]])) + MAX_IDLE
    count = found["count"]
    status = _("people and doors still to check: %(count)d")
    if zone.ended_at:
        due_at = max(due_at, zone.ended_at + MAX_IDLE)
        unfound = cases.filter(IS_WAITING, instruction=Instruction.CHECK).count()
        status = status if unfound else _("to tell of the return: %(count)d")
        count = unfound or count
    return OpenItem(
        key=f"evacuation:{zone.pk}",
        title=_("Return home: %(where)s") % {"where": zone.where} if zone.ended_at else zone.title,
        status=status % {"count": count},
        url=reverse("crisis:people", args=[zone.room_id]),
        territory_id=zone.room.situation.territory_id,
        situation_id=zone.room_id,
        since=zone.created_at,
        due_at=due_at,
        unattended_since=if_past(due_at),
    )
