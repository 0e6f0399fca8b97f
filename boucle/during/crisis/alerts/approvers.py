"""Find and email the members who can approve an alert or a situation report, and log self-approvals."""

from dataclasses import dataclass
from uuid import UUID

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, Room
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import phones
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms

MAX_REASON_LENGTH = 300


@dataclass(frozen=True)
class Approver:
    user: User
    email: OutgoingEmail | None  # None if the user was off duty, or not yet an approver, when the request was emailed
    is_texted: bool = False  # the gateway has taken the request


def list_approvers(room: Room, *, uid: UUID, writer_id: int) -> list[Approver]:
    """Return the members who may approve the draft `uid`, each with the approval request emailed to them."""
    users = list(select_approvers(room, writer_id))
    emails = {
        email.user_id: email
        for email in OutgoingEmail.objects.filter(dedupe__in=[_build_dedupe_key(uid, user) for user in users])
    }
    sent = OutgoingSms.objects.filter(batch=f"approval:{uid}", status__in=(Status.SENT, Status.DELIVERED))
    numbers = set(sent.values_list("number", flat=True))
    country = room.situation.territory.country
    return [
        Approver(user, emails.get(user.pk), not numbers.isdisjoint(phones.list_numbers(user.phone, country)))
        for user in users
    ]


def notify_approvers(
    *, room: Room, uid: UUID, writer_id: int, subject: str, path: str, is_urgent: bool = False
) -> None:
    """Email the approvers on duty, or else every approver, once per draft. An urgent request also texts them."""
    approvers = select_approvers(room, writer_id)
    seated = approvers.filter(pk__in=room.seats.filter(until=None).values("user"))
    situation = f"{room.situation.territory.name}, {room.situation.name}"
    messages_actions.notify(
        to=seated or approvers,
        key=f"approval:{uid}",
        territory=room.situation.territory,
        situation=room.situation,
        text="\n".join([subject, situation, "", _("Please read it now:")]),
        path=path,
        email=messages_actions.Email(subject),
        is_urgent=is_urgent,
    )


def cancel_approval_requests(uid: UUID) -> None:
    messages_actions.cancel_notifications(prefix=f"approval:{uid}")


def clean_reason(reason: str) -> str:
    return core_text.clean_line(reason)[:MAX_REASON_LENGTH]


@site_language()
def log_override(
    *, room: Room, user: User, role: str, text: str, reason: str, settles: LogEntry | None = None
) -> LogEntry:
    """Log that a user approved their own draft, although a second person should normally do so.

    The log entry is a decision, so it stays open until a later entry resolves it. To resolve an earlier entry, pass
    that entry as `settles`.
    """
    draft = entries.EntryDraft(
        text, kind=EntryKind.DECISION, sender=str(user), reason=reason, settles=settles, is_follow_up=True
    )
    return entries.create_entry(room=room, draft=draft, user=user, role=role)


def select_approvers(room: Room, writer_id: int) -> QuerySet[User]:
    scopes = Scope.objects.filter(
        accounts_queries.match_covering(room.situation.territory_id, None),
        accounts_queries.match_right(Right.DECIDE),
        accounts_queries.match_present(),
    )
    return User.objects.filter(pk__in=scopes.values("user")).exclude(pk=writer_id).order_by("name", "pk")


def _build_dedupe_key(uid: UUID, user: User) -> str:
    return f"approval:{uid}:{user.pk}"
