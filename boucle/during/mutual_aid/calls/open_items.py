"""The open items of calls to vulnerable people: each person to reach, and each campaign that has stalled."""

from datetime import timedelta
from typing import Any

from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce, Greatest
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import CallAttempt, Callee, Campaign
from boucle.during.mutual_aid.queries import callees
from boucle.foundation.core.open_items import Person, Words
from boucle.foundation.open_items.enums import Rank, Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

MAX_CAMPAIGN_IDLE = timedelta(hours=2)


def list_kinds() -> list[ItemKind]:
    return [_declare_calls(), _declare_idle_campaigns()]


def _declare_calls() -> ItemKind:
    # A person who is in several campaigns has only one item, which the crisis of each campaign shows.
    others = Callee.objects.filter(callees.OPEN_CALLEE, contact=OuterRef("contact")).exclude(pk=OuterRef("pk"))
    return ItemKind(
        name="welfare_call",
        label=gettext_lazy("Vulnerable people to reach"),
        records=callees.select_callees().select_related("contact"),
        is_open=Q(Exists(callees.select_callees_to_reach().filter(pk=OuterRef("pk")))),
        columns=name_columns(
            "case outcome owner attention_at case__visit_at case__taken_by case__taken_until",
            territory="campaign__territory",
            situation="campaign__situation",
            since="campaign__created_at",
            household=Coalesce("case__merged_into", "case"),
            next_at=callees.DUE_AT,
            is_urgent=ExpressionWrapper(callees.URGENT_CALLEE, BooleanField()),
            is_shared=Exists(others),
        ),
        build=_build_call,
        describe=lambda callee: _describe_call(callees.read_case(callee)),
        watches=[
            Watch(Callee),
            Watch(Callee, "contact", field="contact"),
            Watch(Case, "case", siblings="contact"),
            Watch(Campaign, "campaign", siblings="contact"),
            Watch(Situation, "campaign__situation", changing="nature", siblings="contact"),
        ],
    )


def _build_call(callee: Any) -> Facts:
    owner = callee.owner
    attention_at = callee.attention_at
    if callee.case:
        owner = callee.case__visit_at and callee.case__taken_by
        attention_at = callee.case__taken_until if owner else callee.case__visit_at
    is_declared = callee.outcome == Outcome.EMERGENCY and not callee.case
    return Facts(
        territory_id=callee.territory,
        situation_id=callee.situation,
        case_id=callee.household,
        tab=Tab.ONGOING if owner else Tab.WAITING,
        since=callee.since,
        due_at=attention_at or callee.next_at + MAX_CAMPAIGN_IDLE,
        attend_at=[attention_at],
        is_urgent=bool(callee.is_urgent),
        urgent_rank=Rank.DANGER if is_declared else Rank.POSSIBLE_DANGER,
        is_shared=callee.is_shared,
    )


def _describe_call(callee: Callee) -> Words:
    step = _("Vulnerable person to visit") if callee.needs_help else _("Vulnerable person to call")
    detail = step if callee.needs_help else ""  # a round lists dozens of plain calls, whose status says what to do
    heading = " · ".join(filter(None, [detail, callee.contact.name]))
    return Words(
        title=f"{step} ({callee.campaign.name})",
        person=Person(
            heading=heading or step, detail=callee.contact.full_address, phone=", ".join(callee.phones), record=callee
        ),
        status=callee.status,
        url=reverse("mutual_aid:one_call", args=[callee.pk]),
        owner=str(callee.owner or ""),
    )


def _declare_idle_campaigns() -> ItemKind:
    due = Callee.objects.filter(callees.TO_CALL, campaign=OuterRef("pk")).annotate(at=callees.DUE_AT).order_by("at")
    attempts = CallAttempt.objects.filter(callee__campaign=OuterRef("pk"))
    updates = StatusUpdate.objects.filter(case__callees__campaign=OuterRef("pk"), source=StatusSource.CALL)
    latest = [Coalesce(Subquery(each.order_by("-at").values("at")[:1]), "created_at") for each in (attempts, updates)]
    return ItemKind(
        name="idle_campaign",
        label=gettext_lazy("Interrupted call campaigns"),
        records=Campaign.objects.all(),
        is_open=Q(Exists(due), ended_at=None),
        columns=name_columns(
            "territory situation created_at", first_due=Subquery(due.values("at")[:1]), last_call=Greatest(*latest)
        ),
        build=_build_idle_campaign,
        describe=lambda campaign: Words(
            title=campaign.name,
            status=_("nobody is making the calls"),
            url=reverse("mutual_aid:campaign", args=[campaign.pk]),
        ),
        watches=[
            Watch(Campaign),
            Watch(Callee, field="campaign"),
            Watch(CallAttempt, "callees", field="callee"),
            Watch(Case, "callees__case"),
            Watch(StatusUpdate, "callees__case", field="case"),
        ],
    )


def _build_idle_campaign(campaign: Any) -> Facts:
    idle_from = max(campaign.first_due, campaign.last_call) + MAX_CAMPAIGN_IDLE
    return Facts(
        territory_id=campaign.territory,
        situation_id=campaign.situation,
        since=campaign.created_at,
        opens_at=idle_from,
        attend_at=[idle_from],
    )
