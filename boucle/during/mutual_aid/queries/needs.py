"""Select the open needs, and work out which of them require attention from staff."""

from datetime import UTC, datetime, timedelta

from django.db.models import Case, Exists, F, Func, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce, Greatest, NullIf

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


def get_unattended_since(need: Need) -> datetime | None:
    """Return since when the need has been waiting for staff's attention, or None if it is not waiting.

    A need starts waiting again at each of these times:
    - When something new happens to it.
    - When its deadline approaches.
    - A few hours after staff last read it.
    """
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


def build_unattended_since() -> Func:
    """Return `get_unattended_since` as an SQL expression."""
    now = clock.now()
    read_at = F("acknowledged_at")
    seen_at = Coalesce(read_at, "contribution__created_at")
    warnings = [
        When(Q(due_at__lte=now + lead) & Q(due_at__gt=seen_at + lead), then=F("due_at") - lead)
        for lead in (DEADLINE_WARNING, EARLY_WARNING)
    ]
    deadline = Case(
        When(due_at__lte=read_at, acknowledged_at__lte=now - SNOOZE, then=read_at + SNOOZE),
        When(due_at__lte=read_at, then=None),
        When(due_at__lte=now, then="due_at"),
        When(stage=Stage.GOING, then=None),
        *warnings,
    )
    is_snooze_over = Q(urgent_since__isnull=False, acknowledged_at__lte=now - URGENT_SNOOZE)
    emergency = Case(When(is_snooze_over, then=read_at + URGENT_SNOOZE))
    news = Case(When(attention_at__lte=now, then="attention_at"))
    never = Value(datetime.fromtimestamp(0, UTC))  # on SQLite, one NULL would make the greatest NULL
    return NullIf(Greatest(*(Coalesce(each, never) for each in (deadline, emergency, news))), never)
