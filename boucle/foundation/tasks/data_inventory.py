"""What this package stores about people, why and for how long."""

from datetime import timedelta

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import clock
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    Activity,
    Hold,
    Role,
    Table,
    declare,
    declare_impersonal,
)

MAX_HOLD = timedelta(days=21)  # after the crisis: less than any retention period, as expiry masks the archives once

ARCHIVES = Activity(
    name=_("Log, tasks and debriefs"),
    purpose=_("Account for decisions and learn from crises"),
    people=_("Staff, and the people they name"),
    data=_("Notes, decisions, reports, attachments"),
    recipients=_("Authorised staff, and the authorities that receive reports"),
    basis=Basis.PUBLIC_TASK,
    retention=_(
        "Kept as public archives. A resident’s name, contact details and quoted words are masked when their record "
        "expires, or on request"
    ),
    has_health_data=True,
)


def _match_live_tasks() -> Q:
    since = clock.now() - MAX_HOLD
    return Q(ended_at=None) & (Q(situation__closed_at=None) | Q(situation__closed_at__gt=since))


declare(
    ARCHIVES,
    Table(
        "tasks.Task",
        text="title detail role means place evidence reason",
        territory="territory",
        situation="situation",
        holds=[
            Hold(lambda: Q(is_rescue=True, ended_at=None)),
            Hold(_match_live_tasks, _("The task is still to be done")),
        ],
    ),
    Table("tasks.Step", text="role note", territory="task__territory", situation="task__situation"),
    Table("tasks.EvidenceFile", "content", "name", "task__territory", "task__situation"),
    Role("assignee", _("Person in charge of a task"), "tasks.Entrusted", "task__territory", contact="contact"),
)
declare_impersonal("tasks", EvidenceFile="type")
