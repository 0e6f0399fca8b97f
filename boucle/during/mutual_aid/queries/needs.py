"""Select the open needs, and work out which of them require attention from staff."""

from datetime import datetime, timedelta
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, When
from django.db.models.functions import Coalesce

from boucle.during.mutual_aid.enums import (
    OPEN_STAGES,
    Stage,
)
from boucle.during.mutual_aid.models import (
    Match,
    Need,
    SmsReply,
)
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State

EARLY_WARNING = timedelta(days=1)
DEADLINE_WARNING = timedelta(hours=2)
# How long a claim silences an item's reminders. The time is limited because the owner may be called away.
URGENT_SNOOZE, SNOOZE = timedelta(hours=1), timedelta(hours=4)
UNRESOLVED_NEED = Q(stage__in=OPEN_STAGES) & (~Q(contribution__state=State.WITHDRAWN) | Q(urgent_since__isnull=False))


def select_open_needs() -> QuerySet[Need]:
    """Return the open needs: emergencies first (even withdrawn ones), then by deadline, with possible spam last."""
    needs = Need.objects.filter(UNRESOLVED_NEED)
    is_not_urgent = Case(When(urgent_since=None, then=1), default=0)
    return needs.select_related("contribution", "owner").order_by(is_not_urgent, "needs_review", "due_at", "pk")


def annotate_warnings(needs: QuerySet[Need]) -> QuerySet[Need]:
    """Annotate needs with `is_reported`, `is_on_hold`, `has_unread_sms` and `is_unconfirmed`.

    `is_on_hold` means that the volunteer is suspended. `is_unconfirmed` means that only the volunteer says they helped.
    """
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
        is_unconfirmed=Exists(matches.active().filter(volunteer_outcome=True)),
    )


def list_attend_times(need: Any, created_at: datetime) -> list[datetime]:
    """Return the times at which a need starts waiting for staff again.

    They are: when something new happens to it, when its deadline approaches, and a few hours after staff last read it.
    """
    acknowledged = need.acknowledged_at
    warnings = [] if need.stage == Stage.GOING else [need.due_at - EARLY_WARNING, need.due_at - DEADLINE_WARNING]
    triggers = [timestamp for timestamp in warnings if timestamp > created_at] + [need.due_at]
    if acknowledged:
        triggers = [timestamp for timestamp in triggers if timestamp > acknowledged] or [acknowledged + SNOOZE]
        if need.urgent_since:
            triggers.append(acknowledged + URGENT_SNOOZE)
    if need.attention_at:
        triggers.append(need.attention_at)
    return triggers


def get_unattended_since(need: Need) -> datetime | None:
    """Return since when the need has been waiting for staff's attention, or None if it is not waiting."""
    times = list_attend_times(need, need.contribution.created_at)
    return max((timestamp for timestamp in times if timestamp <= clock.now()), default=None)
