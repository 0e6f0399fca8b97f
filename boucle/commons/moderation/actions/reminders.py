"""Tell each moderator, in one email, of the contributions that await their decision."""

from collections import defaultdict
from datetime import datetime, timedelta

from django.db.models import Count, Max, Min, Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.moderation.queries import queue
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.server.queries import mail_server
from boucle.foundation.situations.enums import PUBLIC_NATURES

KEY_PREFIX = "moderation:"
QUIET_PERIOD = timedelta(minutes=2)  # an import or an escalation arrives in several batches
INTERVAL = timedelta(hours=1)
MIN_NOTICE = timedelta(minutes=30)  # before an item escalates


def remind_moderators() -> None:
    """Email those who were assigned something since their last email. A renewed deadline counts as an assignment."""
    if mail_server.is_unconfigured():
        return
    for user, is_theirs in _map_assignments().items():
        waiting = queue.select_waiting().filter(is_theirs)
        last_at = user.emails.filter(dedupe__startswith=KEY_PREFIX).aggregate(at=Max("created_at"))["at"]
        if _is_email_due(waiting, last_at):
            _send_email(user, waiting)


def _map_assignments() -> dict[User, Q]:
    assigned = queue.select_waiting().exclude(asked_territory=None).order_by()
    conditions: dict[User, Q] = defaultdict(Q)
    for territory_id, theme_id in assigned.values_list("asked_territory", "asked_theme").distinct():
        for user in accounts_queries.list_assignees(territory_id, theme_id):
            conditions[user] |= Q(asked_territory=territory_id, asked_theme=theme_id)
    return conditions


def _is_email_due(waiting: queue.Rows, last_at: datetime | None) -> bool:
    unannounced = waiting.filter(asked_at__gt=last_at) if last_at else waiting
    new = unannounced.aggregate(
        first=Min("asked_at"), last=Max("asked_at"), due=Min("due_at"), urgent=Count("pk", filter=Q(is_urgent=True))
    )
    if new["first"] is None:
        return False
    now = clock.now()
    if new["urgent"] or new["due"] - now <= MIN_NOTICE or now - new["first"] >= INTERVAL:
        return True
    was_told_lately = last_at is not None and now - last_at < INTERVAL
    return not was_told_lately and now - new["last"] >= QUIET_PERIOD


def _send_email(user: User, waiting: queue.Rows) -> None:
    """It quotes nothing, since nobody has read these texts yet. It is marked as an exercise only if they all are."""
    ordered = waiting.select_related("situation", "asked_territory").order_by("-is_urgent", "due_at", "pk")
    first = ordered.filter(nature__in=PUBLIC_NATURES).first() or ordered.first()
    if first is None:
        return
    count = waiting.count()
    wording = ngettext("%(count)s proposal awaits your decision", "%(count)s proposals await your decision", count)
    subject = wording % {"count": count}
    messages_actions.notify(
        to=[user],
        key=f"{KEY_PREFIX}{clock.now():%Y%m%d%H%M}",
        territory=first.asked_territory,
        situation=first.situation,
        text=_("%(waiting)s. Publish, correct or reject here:") % {"waiting": subject},
        path=reverse("moderation:item", args=[first.reference]),
        email=messages_actions.Email(subject=subject),
    )
