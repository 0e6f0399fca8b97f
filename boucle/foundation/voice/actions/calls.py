"""Queue a call, record what the provider says of it, and delete old ones."""

from datetime import timedelta

from django.db import transaction

from boucle.foundation.core import clock, wakeup
from boucle.foundation.core.languages import site_language
from boucle.foundation.voice import numbers, registry, speech
from boucle.foundation.voice.backends.base import Event
from boucle.foundation.voice.enums import NO, YES, Outcome
from boucle.foundation.voice.models import Call
from boucle.foundation.voice.registry import Draft

RETENTION = timedelta(days=30)


def queue_call(draft: Draft, *, delay: timedelta = timedelta()) -> Call:
    """Idempotent on the draft's `dedupe`. A call that the machine may not make is recorded as left to people."""
    now = clock.now()
    values = vars(draft) | {"text": speech.prepare(draft.text), "created_at": now, "due_at": now + delay}
    if not (draft.text and numbers.may_ring(draft.number, draft.territory)):
        values |= {"number": "", "text": "", "ended_at": now, "outcome": Outcome.SKIPPED}
    call, _is_new = Call.objects.get_or_create(dedupe=draft.dedupe, defaults=values)
    wakeup.wake_workers()
    return call


@transaction.atomic
def record_event(event: Event) -> None:
    """A key counts even after the call's end. An event that is repeated changes nothing."""
    rows = Call.objects.filter(uid=event.uid)
    if event.key in (YES, NO) and rows.filter(key__lt=event.key).update(key=event.key):
        call = rows.get()
        with site_language():
            registry.get_caller(call.purpose).record_key(call)
        wakeup.wake_workers()
    going_on = rows.filter(ended_at=None)
    if not event.problem:
        going_on.update(news_at=clock.now())
    if event.outcome:
        going_on.update(ended_at=clock.now(), outcome=event.outcome, problem=event.problem or "", detail=event.detail)


def cancel(call: Call) -> None:
    Call.objects.filter(pk=call.pk, ended_at=None).update(ended_at=clock.now(), outcome=Outcome.CANCELLED)


def is_outdated(call: Call) -> bool:
    return any(registry.get_caller(call.purpose).list_outdated([call]))


def purge_calls() -> int:
    return Call.objects.filter(created_at__lt=clock.now() - RETENTION).delete()[0] + speech.purge_cache()
