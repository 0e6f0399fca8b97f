"""Ring the members who were told of an emergency, if nobody has read it a minute later."""

from collections.abc import Sequence
from datetime import timedelta

from django.conf import settings
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.crisis.open_items import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import numbers
from boucle.foundation.voice import queries as voice_queries
from boucle.foundation.voice.actions import calls
from boucle.foundation.voice.enums import Outcome, Purpose
from boucle.foundation.voice.models import Call
from boucle.foundation.voice.registry import Caller, Draft

DELAY = timedelta(minutes=1)  # spares a room that is at work
MIN_GAP = timedelta(minutes=5)  # between two calls to a member


def find_number(user: User, territory: Territory) -> str:
    """Return "" if the machine cannot ring this member."""
    if not voice_queries.has_provider():
        return ""
    own = phones.list_numbers(user.phone, phones.get_region(territory.country, territory.code))
    return next((each for each in own if numbers.may_ring(each, territory)), "")


def queue_call(*, user: User, territory: Territory, key: str) -> None:
    """The call gives no detail, as voicemail may take it. It takes no key either: only reading ends the reminders."""
    number = find_number(user, territory)
    own = Call.objects.filter(purpose=Purpose.EMERGENCY, reference=user.pk, territory=territory)
    is_recent = Q(ended_at=None) | Q(placed_at__gt=clock.now() - MIN_GAP) & ~Q(outcome=Outcome.CANCELLED)
    if not number or own.filter(is_recent).exists():
        return
    text = _("%(place)s. Urgent. Somebody may be in danger, and nobody has read their message. Open %(site)s now.")
    draft = Draft(
        dedupe=f"{key}:{user.pk}",
        purpose=Purpose.EMERGENCY,
        reference=user.pk,
        territory=territory,
        number=number,
        language=settings.LANGUAGE_CODE,
        text=text % {"place": territory.name, "site": settings.BOUCLE["NAME"]},
    )
    calls.queue_call(draft, delay=DELAY)


def list_outdated(waiting: Sequence[Call]) -> list[Call]:
    unread = queries.select_unattended().filter(is_urgent=True, wakes=True)
    places = {each.territory_id for each in waiting}
    still = {pk for pk in places if unread.filter(territory=pk).exists()}
    return [each for each in waiting if each.territory_id not in still]


CALLER = Caller(list_outdated=list_outdated)
