"""Tasks given from a signal: their deadline, who is emailed, and the address that they lead to."""

from datetime import timedelta

from django.utils.translation import gettext as _

from boucle.before.plans.activation.alert import find_role_contacts
from boucle.during.watch.enums import Priority, Urgency
from boucle.during.watch.log import lines
from boucle.during.watch.models import Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages import actions as messages
from boucle.foundation.tasks import actions as tasks
from boucle.foundation.tasks.enums import OPEN
from boucle.foundation.tasks.models import Task

URGENT_DELAY, DELAY = timedelta(minutes=30), timedelta(hours=4)


def create_task(*, signal: Signal, user: User, title: str, role: str) -> Task:
    """Whoever fills the role in the directory of a plan is emailed a link to answer."""
    situation = signal.room.situation
    is_rescue = signal.urgency == Urgency.HIGH
    due_at = clock.now() + (URGENT_DELAY if is_rescue else DELAY)
    draft = tasks.Draft(title=title, role=role, detail=signal.place, due_at=due_at, is_rescue=is_rescue)
    task = tasks.make(territory=situation.territory, draft=draft, by=user, situation=situation)
    signal.tasks.add(task)
    for contact in find_role_contacts(role, situation.territory):
        tasks.entrust(tasks=[task], contact=contact)
        messages.tell_entrusted(task=task, contact=contact)
    return task


def correct_place(*, signal: Signal, former: str) -> None:
    """A team may be on its way to the former address."""
    if not signal.place or signal.place == former:
        return
    text = _("Address corrected: %(new)s (before: %(old)s).") % {"new": signal.place, "old": former or "?"}
    for task in signal.tasks.filter(standing__in=OPEN):
        entry = lines.write_line(
            room=signal.room,
            draft=lines.LineDraft(
                f"{task.title}. {text}", recipient=task.role, priority=Priority.URGENT, signal=signal
            ),
        )
        task.detail = text
        task.save(update_fields=["detail"])
        for entrusted in task.entrusted.select_related("contact"):
            messages.tell_entrusted(task=task, contact=entrusted.contact, update=str(entry.number))
