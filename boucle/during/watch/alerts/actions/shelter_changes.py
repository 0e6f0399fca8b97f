"""Ask staff to update an alert when a shelter that it names fills up or closes."""

from uuid import UUID, uuid5

from django.utils.translation import gettext as _

from boucle.during.watch.alerts import named_shelters, queries
from boucle.during.watch.enums import EntryKind, Priority
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import LogEntry, PublicAlert, Shelter
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.subscribers.actions import dispatch
from boucle.foundation.core import clock


def review_alerts(shelter: Shelter) -> None:
    """Correct the queued messages of the alerts that name the shelter, and ask for an update if it is unavailable."""
    if is_exercise(shelter.room):
        alerts = [each for each in queries.list_room_alerts(shelter.room) if queries.is_in_force(each)]
    else:
        alerts = queries.list_current(shelter.territory)
    for alert in alerts:
        if shelter in named_shelters.list_named(alert):
            dispatch.rewrite_unsent(alert)
            if shelter.closed_at or shelter.is_full:
                _ask_for_update(alert, shelter)


def list_open_questions(alert: PublicAlert) -> list[LogEntry]:
    shelters = named_shelters.list_named(alert)
    uids = [_build_uid(alert, each, is_closed=is_closed) for each in shelters for is_closed in (True, False)]
    return list(LogEntry.objects.filter(uid__in=uids, settled_by=None, strike=None))


def settle_questions(alert: PublicAlert) -> None:
    """Settle the questions about the shelters of an alert that has been updated or ended."""
    for question in list_open_questions(alert):
        draft = entries.EntryDraft(
            _("The alert that named this shelter has been updated or ended."), settles=question, is_follow_up=True
        )
        entries.create_entry(room=alert.room, draft=draft)


def _ask_for_update(alert: PublicAlert, shelter: Shelter) -> None:
    text = (
        _("The alert “%(headline)s” still sends people to %(name)s, which has closed: update it.")
        if shelter.closed_at
        else _("The alert “%(headline)s” still sends people to %(name)s, which is full: update it.")
    )
    draft = entries.EntryDraft(
        text % {"headline": alert.texts[0]["headline"], "name": shelter.name},
        uid=_build_uid(alert, shelter, is_closed=shelter.closed_at is not None),
        kind=EntryKind.QUESTION,
        priority=Priority.URGENT,
        due_at=clock.now(),
        is_follow_up=True,
    )
    entries.create_entry(room=alert.room, draft=draft)


def _build_uid(alert: PublicAlert, shelter: Shelter, *, is_closed: bool) -> UUID:
    """Return a deterministic uid, so that a shelter that hovers around its capacity raises one question."""
    return uuid5(alert.uid, f"shelter {shelter.pk} {'closed' if is_closed else 'full'}")
