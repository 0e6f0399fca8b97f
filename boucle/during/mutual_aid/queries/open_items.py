"""Feed the staff's to-do list (open items) with needs, reported problems, messages, callbacks and welfare calls."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce, Greatest
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import StatusUpdate
from boucle.during.mutual_aid.enums import (
    Event,
    Stage,
)
from boucle.during.mutual_aid.models import (
    CallAttempt,
    Callee,
    Campaign,
    Match,
    Need,
    Note,
    Notification,
)
from boucle.during.mutual_aid.models.notifications import MAX_UNANSWERED_CALLBACKS
from boucle.during.mutual_aid.queries.callbacks import select_callbacks
from boucle.during.mutual_aid.queries.callees import (
    DUE_AT,
    OPEN_CALLEE,
    TO_CALL,
    URGENT_CALLEE,
    read_case,
    select_callees_to_reach,
)
from boucle.during.mutual_aid.queries.needs import (
    DEADLINE_WARNING,
    EARLY_WARNING,
    SNOOZE,
    annotate_warnings,
    get_unattended_since,
    select_open_needs,
)
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem, Person, if_past
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Transition

SAME_ENTRY = timedelta(seconds=2)  # an alarm this close to a request's creation came with it
MAX_CAMPAIGN_IDLE = timedelta(hours=2)
ALL_ROWS = Q(pk__isnull=False)


def list_item_sources() -> list[ItemSource]:
    return [
        build_need_source(),
        _build_report_source(),
        _build_note_source(),
        _build_callback_source(),
        _build_welfare_call_source(),
        _build_idle_campaign_source(),
    ]


def _select_reports() -> QuerySet[Match]:
    return Match.objects.filter(is_reported=True).select_related("need__contribution", "need__owner").order_by("pk")


def build_need_source() -> ItemSource:
    is_urgent = Q(urgent_since__isnull=False)
    # Or the emergencies that staff have taken on could fill the list, and hide a new one.
    rank = Case(When(is_urgent, attention_at__isnull=False, then=0), When(is_urgent, then=1), default=2)
    typed = Transition.objects.filter(contribution=OuterRef("pk"), number=1, contribution__origin=Origin.STAFF)
    typist = typed.filter(at__gte=OuterRef("attention_at") - SAME_ENTRY).values("actor")
    needs = annotate_warnings(select_open_needs()).annotate(typed_by=Subquery(typist))
    return ItemSource(
        kind="need",
        label=_("Requests for help"),
        rows=needs.order_by(rank, "needs_review", "due_at", "pk"),
        build=lambda need: _build_need_item(
            need,
            key=f"need:{need.pk}",
            status=_format_warning_status(need) or _format_need_status(need),
            since=need.contribution.created_at,
            due_at=need.deadline,
            is_urgent=need.is_urgent,
            author_id=need.typed_by,
            unattended_since=get_unattended_since(need),
        ),
        territory_field="contribution__territory",
        situation_field="contribution__situation",
        urgent=is_urgent,
        shared=ALL_ROWS,
        unattended=is_urgent | Q(attention_at__isnull=False) | Q(due_at__lte=clock.now() + EARLY_WARNING),
    )


def _format_warning_status(need: Any) -> str:
    """Return a warning about a problem that the need's stage does not show, or "".

    The need must have been annotated by `annotate_warnings`.
    """
    if need.is_urgent:
        return ""
    if need.has_unread_sms:
        status = _("unread SMS")
    elif need.is_on_hold:
        status = pgettext("need", "volunteer suspended")
    elif need.is_reported:
        status = _("somebody reports a problem")
    elif need.is_unconfirmed:
        status = pgettext("need", "help not confirmed by the requester")
    else:
        return ""
    return f"{pgettext('need', 'overdue')}, {status}" if need.is_late else status


def _format_need_status(need: Need) -> str:
    if need.is_urgent and not need.is_open:
        return pgettext("need", "possible danger, withdrawn by its author")
    if need.is_urgent:
        return pgettext("need", "possible danger")
    if need.is_late:
        return pgettext("need", "overdue")
    if need.needs_review:
        return pgettext("need", "to review")
    if need.stage != Stage.GOING and need.due_at <= clock.now() + DEADLINE_WARNING:
        return pgettext("need", "due soon")
    return str(Stage(need.stage).label)  # `get_stage_display` translates every choice


def _build_need_item(need: Need, **fields: Any) -> OpenItem:
    row = need.contribution
    return OpenItem(
        title=Truncator(row.text).chars(120) or row.title,
        url=reverse("mutual_aid:dispatch", args=[row.reference]),
        territory_id=row.territory_id,
        situation_id=row.situation_id,
        owner=str(need.owner or ""),
        **fields,
    )


def _build_report_source() -> ItemSource:
    return ItemSource(
        kind="match_report",
        label=_("Problems reported between neighbours"),
        rows=_select_reports(),
        build=_build_report_item,
        territory_field="need__contribution__territory",
        situation_field="need__contribution__situation",
        urgent=ALL_ROWS,
        unattended=ALL_ROWS,
    )


def _build_report_item(match: Match) -> OpenItem:
    since = match.reported_at or match.proposed_at
    acknowledged = match.need.acknowledged_at
    return _build_need_item(
        match.need,
        key=f"match_report:{match.pk}",
        status=_("somebody reports a problem"),
        since=since,
        is_urgent=True,
        unattended_since=if_past(acknowledged + SNOOZE) if acknowledged and acknowledged > since else since,
    )


def _build_note_source() -> ItemSource:
    """Build the `ItemSource` of unread messages.

    Each match gives one item, for the message that must be read soonest.
    """
    unread = Note.objects.filter(review_by__isnull=False).order_by("review_by", "pk")
    first = unread.filter(match=OuterRef("match")).values("pk")[:1]
    return ItemSource(
        kind="note",
        label=_("Unread messages between neighbours"),
        rows=unread.filter(pk=Subquery(first)).select_related("match__need__contribution", "match__need__owner"),
        build=lambda note: replace(
            _build_need_item(
                note.match.need,
                key=f"note:{note.match_id}",
                status=_("unread"),
                since=note.at,
                due_at=note.review_by,
                unattended_since=if_past(note.review_by),
            ),
            title=Truncator(note.text).chars(120),
        ),
        territory_field="match__need__contribution__territory",
        situation_field="match__need__contribution__situation",
        shared=ALL_ROWS,
        unattended=Q(review_by__lte=clock.now()),
    )


def _build_callback_source() -> ItemSource:
    """Build the `ItemSource` of callbacks.

    All the messages for one person about one need form a single item, because one call delivers them. Each safety
    warning is a separate item.
    """
    news = select_callbacks().exclude(event=Event.PAUSED)
    earlier = news.filter(need=OuterRef("need"), contact=OuterRef("contact"), pk__lt=OuterRef("pk"))
    return ItemSource(
        kind="callback",
        label=_("Callbacks to make"),
        rows=select_callbacks().filter(Q(event=Event.PAUSED) | ~Exists(earlier)),
        build=lambda callback: _build_need_item(
            callback.need,
            key=f"callback:{callback.pk}",
            status=_format_callback_status(callback),
            is_urgent=callback.needs_visit or callback.is_warning,
            since=callback.created_at,
            due_at=callback.due_at,
            unattended_since=if_past(callback.due_at),
        ),
        territory_field="need__contribution__territory",
        situation_field="need__contribution__situation",
        urgent=Q(is_for_helper=False) & (Q(unanswered__gte=MAX_UNANSWERED_CALLBACKS) | Q(event=Event.PAUSED)),
        shared=ALL_ROWS,
        unattended=Q(due_at__lte=clock.now()),
    )


def _format_callback_status(callback: Notification) -> str:
    if callback.needs_visit:
        return _("no answer: visit needed")
    if callback.is_warning:
        return _("safety warning to pass on")
    return _("no phone: visit needed") if callback.is_address_only else _("to be informed by phone")


def _build_welfare_call_source() -> ItemSource:
    return ItemSource(
        kind="welfare_call",
        label=_("Vulnerable people to reach"),
        rows=select_callees_to_reach().select_related("contact"),
        build=lambda callee: _build_welfare_call_item(read_case(callee)),
        territory_field="campaign__territory",
        situation_field="campaign__situation",
        urgent=URGENT_CALLEE,
        # A person who is in several campaigns has only one item. Show that item in the situation of each campaign.
        shared=Q(Exists(Callee.objects.filter(OPEN_CALLEE, contact=OuterRef("contact")).exclude(pk=OuterRef("pk")))),
        unattended=Q(case=None, attention_at__lte=clock.now()) | Q(case__visit_at__isnull=False),
    )


def _build_welfare_call_item(callee: Callee) -> OpenItem:
    return OpenItem(
        key=f"welfare_call:{callee.pk}",
        title=f"{_format_callee_step(callee)} ({callee.campaign.name})",
        person=_build_person(callee),
        status=callee.status,
        url=reverse("mutual_aid:one_call", args=[callee.pk]),
        territory_id=callee.campaign.territory_id,
        situation_id=callee.campaign.situation_id,
        since=callee.campaign.created_at,
        due_at=callee.attention_at or callee.due_at + MAX_CAMPAIGN_IDLE,
        is_urgent=callee.is_urgent,
        owner=str(callee.owner or ""),
        unattended_since=if_past(callee.attention_at),
    )


def _build_person(callee: Callee) -> Person:
    title = " · ".join(filter(None, [_format_callee_step(callee), callee.contact.name, callee.contact.full_address]))
    return Person(title=title, phone=", ".join(callee.phones), record=callee)


def _format_callee_step(callee: Callee) -> str:
    return _("Vulnerable person to visit") if callee.needs_help else _("Vulnerable person to call")


def _build_idle_campaign_source() -> ItemSource:
    """Build the `ItemSource` of stalled call campaigns, with one item per campaign."""
    cutoff = clock.now() - MAX_CAMPAIGN_IDLE
    due = Callee.objects.filter(TO_CALL, campaign=OuterRef("pk")).annotate(at=DUE_AT).order_by("at")
    attempts = CallAttempt.objects.filter(callee__campaign=OuterRef("pk"))
    updates = StatusUpdate.objects.filter(case__callees__campaign=OuterRef("pk"), source=StatusSource.CALL)
    latest = [Coalesce(Subquery(each.order_by("-at").values("at")[:1]), "created_at") for each in (attempts, updates)]
    campaigns = Campaign.objects.filter(ended_at=None).annotate(
        first_due=Subquery(due.values("at")[:1]), last_call=Greatest(*latest)
    )
    return ItemSource(
        kind="idle_campaign",
        label=_("Interrupted call campaigns"),
        rows=campaigns.filter(last_call__lte=cutoff, first_due__lte=cutoff),
        build=lambda campaign: OpenItem(
            key=f"idle_campaign:{campaign.pk}",
            title=campaign.name,
            status=_("nobody is making the calls"),
            url=reverse("mutual_aid:campaign", args=[campaign.pk]),
            territory_id=campaign.territory_id,
            situation_id=campaign.situation_id,
            since=campaign.created_at,
            unattended_since=max(campaign.first_due, campaign.last_call) + MAX_CAMPAIGN_IDLE,
        ),
        territory_field="territory",
        situation_field="situation",
        unattended=ALL_ROWS,
    )
