"""Ring the crisis team for a call-out, since an SMS wakes nobody and reaches no landline."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from django.conf import settings
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.models import Recipient
from boucle.foundation.core import clock, phones
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.voice.enums import YES, Purpose
from boucle.foundation.voice.models import Call
from boucle.foundation.voice.registry import Caller, Draft

# A phone that is set not to disturb lets a second call through.
ATTEMPTS, RETRY_DELAY = 3, timedelta(minutes=2)
RINGING_PERIOD = timedelta(hours=1)
MAX_NUMBERS = 3


def list_due(limit: int) -> Iterator[Draft]:
    """Yield a call to each number of those who have not answered. A whole team is few enough to ignore `limit`."""
    recipients = list(_select_silent().select_related("activation__situation__territory", "user", "contact"))
    made = list(Call.objects.filter(purpose=Purpose.CALL_OUT, reference__in=[each.pk for each in recipients]))
    for recipient in recipients:
        territory = recipient.activation.situation.territory
        region = phones.get_region(territory.country, territory.code)
        for rank, number in enumerate(phones.list_numbers(recipient.phone, region)[:MAX_NUMBERS]):
            assert recipient.called_at is not None
            series = f"call-out:{recipient.pk}:{recipient.called_at.timestamp():.0f}:{rank}:"
            earlier = [each for each in made if each.dedupe.startswith(series)]
            if _is_next_attempt_due(earlier):
                yield Draft(
                    dedupe=f"{series}{len(earlier)}",
                    purpose=Purpose.CALL_OUT,
                    reference=recipient.pk,
                    territory=territory,
                    number=number,
                    language=settings.LANGUAGE_CODE,
                    text=_write(recipient),
                )


def list_outdated(calls: Sequence[Call]) -> list[Call]:
    silent = set(_select_silent().values_list("pk", flat=True))
    return [each for each in calls if each.reference not in silent]


def record_key(call: Call) -> None:
    running = Recipient.objects.filter(pk=call.reference, activation__in=call_out.select_running())
    if recipient := running.first():
        call_out.record_answer(recipient=recipient, is_coming=call.key == YES)


def _select_silent() -> QuerySet[Recipient]:
    called = Recipient.objects.filter(called_at__gt=clock.now() - RINGING_PERIOD, answer="", reached_at=None)
    return called.filter(activation__in=call_out.select_running())


def _is_next_attempt_due(earlier: Sequence[Call]) -> bool:
    if not earlier:
        return True
    last = earlier[-1]
    return len(earlier) < ATTEMPTS and last.ended_at is not None and last.created_at + RETRY_DELAY <= clock.now()


def _write(recipient: Recipient) -> str:
    situation = recipient.activation.situation
    sentences = [
        f"{situation.territory.name}.",
        "" if situation.nature in PUBLIC_NATURES else _("This is an exercise."),
        call_out.format_call(recipient, recipient.stands_in_for if recipient.took_over_at else None),
        _("If you are coming, press 1. If you cannot come, press 2."),
    ]
    return " ".join(filter(None, sentences))


CALLER = Caller(list_due=list_due, list_outdated=list_outdated, record_key=record_key)
