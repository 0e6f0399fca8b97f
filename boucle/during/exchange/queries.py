"""Query the needs, reports, callbacks and welfare calls that staff must still act on."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from django.db.models import BigIntegerField, Case, Exists, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.exchange.enums import (
    OPEN_STAGES,
    OUTCOMES_TO_CALL,
    SAFE_OUTCOMES,
    Event,
    Outcome,
    Stage,
)
from boucle.during.exchange.models import (
    CallAttempt,
    Callee,
    Campaign,
    CircleNote,
    Match,
    Need,
    Note,
    Notification,
    SmsReply,
)
from boucle.during.exchange.models.notifications import MAX_UNANSWERED_CALLBACKS
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.messages.models import MAX_PENDING
from boucle.foundation.situations.enums import PUBLIC_NATURES

EARLY_WARNING, DEADLINE_WARNING = timedelta(days=1), timedelta(hours=2)
# A claim stops an item's reminders only for this long, because its owner may be called away.
URGENT_SNOOZE, SNOOZE = timedelta(hours=1), timedelta(hours=4)
MAX_CAMPAIGN_IDLE = timedelta(hours=2)
URGENT_CALLEE = Q(outcome=Outcome.EMERGENCY) | Q(unanswered__gte=F("urgent_after"))
OPEN_CALLEE = Q(campaign__ended_at=None) & ~Q(outcome__in=SAFE_OUTCOMES)
CALLEE_RANK = Case(
    When(outcome=Outcome.EMERGENCY, then=0),
    When(URGENT_CALLEE, then=1),
    When(outcome=Outcome.VISIT, then=2),
    When(outcome__in=OUTCOMES_TO_CALL, then=3),
    default=4,
)
EXERCISE_ID = Case(  # 0 for real calls
    When(Q(campaign__situation=None) | Q(campaign__situation__nature__in=PUBLIC_NATURES), then=0),
    default=F("campaign__situation"),
    output_field=BigIntegerField(),
)
UNRESOLVED_NEED = Q(stage__in=OPEN_STAGES) & (~Q(contribution__state=State.WITHDRAWN) | Q(urgent_since__isnull=False))
ALL_ROWS = Q(pk__isnull=False)


def list_item_sources() -> list[ItemSource]:
    return [
        _build_need_source(),
        _build_report_source(),
        _note_source(),
        _build_callback_source(),
        _build_welfare_call_source(),
        _build_idle_campaign_source(),
    ]


def select_open_needs() -> QuerySet[Need]:
    """Return the open needs: emergencies first (even withdrawn ones), then by deadline, with possible spam last."""
    needs = Need.objects.filter(UNRESOLVED_NEED)
    is_not_urgent = Case(When(urgent_since=None, then=1), default=0)
    return needs.select_related("contribution", "owner").order_by(is_not_urgent, "needs_review", "due_at", "pk")


def annotate_warnings(needs: QuerySet[Need]) -> QuerySet[Need]:
    matches = Match.objects.filter(need=OuterRef("pk"))
    return needs.annotate(
        is_reported=Exists(matches.filter(is_reported=True)),
        is_on_hold=Exists(matches.active().filter(offer__suspended_at__isnull=False)),
        has_unread_sms=Exists(
            SmsReply.objects.filter(
                need=OuterRef("pk"),
                need__attention_at__isnull=False,
                at__gt=Coalesce("need__acknowledged_at", "need__contribution__created_at"),
            )
        ),
        is_unconfirmed=Exists(matches.active().filter(helper_says=True)),
    )


def _select_reports() -> QuerySet[Match]:
    return Match.objects.filter(is_reported=True).select_related("need__contribution", "need__owner").order_by("pk")


def select_callbacks() -> QuerySet[Notification]:
    """Return the notifications that staff must phone, because no email, SMS or call has delivered them."""
    has_failed = Q(letter__trouble__gt="") | Q(letter__next_at=None) | Q(created_at__lt=clock.now() - MAX_PENDING)
    pending = Notification.objects.filter(has_failed, letter__sent_at=None, called_at=None, is_obsolete=False)
    return pending.select_related("need__contribution", "need__owner", "contact").order_by("due_at", "pk")


def select_callees() -> QuerySet[Callee]:
    return Callee.objects.select_related("campaign", "owner").order_by(CALLEE_RANK, "-unanswered", "pk")


def select_callees_to_reach() -> QuerySet[Callee]:
    """Select each person once: of their open calls in several campaigns, the most worrying, then the latest."""
    first = _select_same_person().order_by(CALLEE_RANK, F("attention_at").asc(nulls_last=True), "-pk")
    return select_callees().alias(exercise=EXERCISE_ID).filter(OPEN_CALLEE, pk=Subquery(first.values("pk")[:1]))


def select_other_open_calls(callee: Callee) -> QuerySet[Callee]:
    """Select the same person's open calls in other campaigns. An exercise is kept apart from everything else."""
    exercise = Callee.objects.filter(pk=callee.pk).annotate(exercise=EXERCISE_ID).values("exercise")
    calls = select_callees().alias(exercise=EXERCISE_ID).exclude(pk=callee.pk)
    return calls.filter(OPEN_CALLEE, contact=callee.contact_id, exercise=Subquery(exercise))


def _select_same_person() -> QuerySet[Callee]:
    calls = Callee.objects.alias(exercise=EXERCISE_ID)
    return calls.filter(OPEN_CALLEE, contact=OuterRef("contact"), exercise=OuterRef("exercise"))


def get_unattended_since(need: Need) -> datetime | None:
    """Return the time of the latest event that staff have not acknowledged, or None."""
    acknowledged = need.acknowledged_at
    warnings = [] if need.stage == Stage.GOING else [need.due_at - EARLY_WARNING, need.due_at - DEADLINE_WARNING]
    triggers = [timestamp for timestamp in warnings if timestamp > need.contribution.created_at] + [need.due_at]
    if acknowledged:
        triggers = [timestamp for timestamp in triggers if timestamp > acknowledged] or [acknowledged + SNOOZE]
        if need.urgent_since:
            triggers.append(acknowledged + URGENT_SNOOZE)
    if need.attention_at:
        triggers.append(need.attention_at)
    return max((timestamp for timestamp in triggers if timestamp <= clock.now()), default=None)


def list_recent_texts(since: datetime) -> list[tuple[str, str]]:
    """Return (key, text) pairs for the optional danger model to check. See `actions.flag_danger_by_key`."""
    rows = {
        "need": select_unflagged_needs().filter(text_changed_at__gte=since).values_list("pk", "contribution__text"),
        "note": select_unflagged_notes().filter(at__gte=since).values_list("pk", "text"),
        "circle": select_unflagged_circle_notes().filter(at__gte=since).values_list("pk", "text"),
        "call": select_unflagged_attempts().filter(at__gte=since).values_list("pk", "note"),
    }
    return [(f"{kind}:{pk}", text) for kind, texts in rows.items() for pk, text in texts if text]


def select_unflagged_needs() -> QuerySet[Need]:
    is_unreviewed = Q(urgency_lowered_at=None) | Q(urgency_lowered_at__lt=F("text_changed_at"))
    return Need.objects.filter(is_unreviewed, stage__in=OPEN_STAGES, urgent_since=None)


def select_unflagged_notes() -> QuerySet[Note]:
    is_unreviewed = Q(match__need__urgency_lowered_at=None) | Q(match__need__urgency_lowered_at__lt=F("at"))
    return Note.objects.filter(is_unreviewed, match__need__urgent_since=None)


def select_unflagged_circle_notes() -> QuerySet[CircleNote]:
    return CircleNote.objects.filter(is_urgent=False)


def select_unflagged_attempts() -> QuerySet[CallAttempt]:
    return CallAttempt.objects.filter(is_reviewed=False).exclude(callee__outcome=Outcome.EMERGENCY)


def _build_need_source() -> ItemSource:
    is_urgent = Q(urgent_since__isnull=False)
    return ItemSource(
        kind="need",
        label=_("Requests for help"),
        rows=annotate_warnings(select_open_needs()),
        build=lambda need: _build_need_item(
            need,
            key=f"need:{need.pk}",
            status=_format_match_status(need) or _format_need_status(need),
            since=need.contribution.created_at,
            due_at=need.deadline,
            is_urgent=need.is_urgent,
            unattended_since=get_unattended_since(need),
        ),
        territory_field="contribution__territory",
        situation_field="contribution__situation",
        urgent=is_urgent,
        shared=ALL_ROWS,
        unattended=is_urgent | Q(attention_at__isnull=False) | Q(due_at__lte=clock.now() + EARLY_WARNING),
    )


def _format_match_status(need: Any) -> str:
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
    return need.get_stage_display()


def _build_need_item(need: Need, **fields: Any) -> OpenItem:
    row = need.contribution
    return OpenItem(
        title=Truncator(row.text).chars(120) or row.title,
        url=reverse("exchange:dispatch", args=[row.reference]),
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
    since, acknowledged = match.reported_at or match.proposed_at, match.need.acknowledged_at
    return _build_need_item(
        match.need,
        key=f"match_report:{match.pk}",
        status=_("somebody reports a problem"),
        since=since,
        is_urgent=True,
        unattended_since=if_past(acknowledged + SNOOZE) if acknowledged and acknowledged > since else since,
    )


def _note_source() -> ItemSource:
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
    """List one call per person and request, since that call passes on all their messages. Warnings stay apart."""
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
        rows=select_callees_to_reach(),
        build=lambda callee: OpenItem(
            key=f"welfare_call:{callee.pk}",
            # No names here: they may appear only on pages that write to the register's access log.
            title=_("%(campaign)s, person no. %(number)d") % {"campaign": callee.campaign.name, "number": callee.pk},
            status=callee.status,
            url=reverse("exchange:one_call", args=[callee.pk]),
            territory_id=callee.campaign.territory_id,
            situation_id=callee.campaign.situation_id,
            since=callee.campaign.created_at,
            due_at=callee.attention_at or callee.due_at + MAX_CAMPAIGN_IDLE,
            is_urgent=callee.is_urgent,
            owner=str(callee.owner or ""),
            unattended_since=if_past(callee.attention_at),
        ),
        territory_field="campaign__territory",
        situation_field="campaign__situation",
        urgent=URGENT_CALLEE,
        # The one item of a person whom two crises call must appear in both.
        shared=Q(Exists(Callee.objects.filter(OPEN_CALLEE, contact=OuterRef("contact")).exclude(pk=OuterRef("pk")))),
        unattended=Q(attention_at__lte=clock.now()),
    )


def _build_idle_campaign_source() -> ItemSource:
    """Build the `ItemSource` of stalled call campaigns, with one item per campaign."""
    cutoff = clock.now() - MAX_CAMPAIGN_IDLE
    due = Callee.objects.filter(campaign=OuterRef("pk"), outcome__in=OUTCOMES_TO_CALL).order_by("due_at")
    attempts = CallAttempt.objects.filter(callee__campaign=OuterRef("pk")).order_by("-at")
    campaigns = Campaign.objects.filter(ended_at=None).annotate(
        first_due=Subquery(due.values("due_at")[:1]), last_call=Subquery(attempts.values("at")[:1])
    )
    return ItemSource(
        kind="idle_campaign",
        label=_("Interrupted call campaigns"),
        rows=campaigns.filter(Q(last_call=None) | Q(last_call__lte=cutoff), first_due__lte=cutoff),
        build=lambda campaign: OpenItem(
            key=f"idle_campaign:{campaign.pk}",
            title=campaign.name,
            status=_("nobody is making the calls"),
            url=reverse("exchange:campaign", args=[campaign.pk]),
            territory_id=campaign.territory_id,
            situation_id=campaign.situation_id,
            since=campaign.created_at,
            unattended_since=max(campaign.first_due, campaign.last_call or campaign.first_due) + MAX_CAMPAIGN_IDLE,
        ),
        territory_field="territory",
        situation_field="situation",
        unattended=ALL_ROWS,
    )
