"""Keep residents' contact details while their reports are unresolved, even after the situation closes."""

from django.db import transaction

from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals import queue
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions.contact import RETAIN_INDEFINITELY, RETENTION_AFTER_SITUATION
from boucle.foundation.lifecycle.models import Contact


@transaction.atomic
def update_retention_holds() -> int:
    """Suspend the purge of residents' contact details while their reports are unresolved.

    This applies to closed situations. Once a report is resolved, its contact gets a purge date again. Returns how many
    contacts changed.
    """
    signals = Signal.objects.filter(queue.OPEN, room__situation__closed_at__isnull=False)
    unresolved = Message.objects.filter(signal__in=signals, contribution__isnull=False).values("contribution")
    contacts = Contact.objects.filter(contribution__kind="observation")
    held = (
        contacts.filter(contribution__in=unresolved)
        .exclude(keep_until=RETAIN_INDEFINITELY)
        .update(keep_until=RETAIN_INDEFINITELY)
    )
    resolved = contacts.filter(keep_until=RETAIN_INDEFINITELY).exclude(contribution__in=unresolved)
    return held + resolved.update(keep_until=clock.today() + RETENTION_AFTER_SITUATION)
