"""Follow the shelters that an order takes in or releases: their occupants, managers, public pages and alerts."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from uuid import UUID, uuid5

from django.utils.translation import gettext as _

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import named_shelters
from boucle.during.crisis.alerts.actions import outdated
from boucle.during.crisis.enums import EntryKind, Priority, ZoneKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import LogEntry, Room, Shelter, Zone
from boucle.during.crisis.orders import destinations
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.shelters.actions import publication
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock, ids
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.notifier import Addressee, Email, Person, notify
from boucle.foundation.situations.models import Situation


@contextmanager
def follow_shelters(room: Room) -> Iterator[None]:
    """Wrap a change that may put the room's shelters under an order, or lift it."""
    shelters = shelters_queries.with_orders(shelters_queries.select_exposed(room))
    before = {each.pk: _get_instruction(each) for each in shelters}
    yield
    after = list(shelters.all()) if before else []
    for shelter in (each for each in after if _get_instruction(each) != before.get(each.pk)):
        present = Case.objects.filter(stays__shelter=shelter, stays__left_at=None, situation__closed_at=None)
        status.refresh(present.values_list("pk", flat=True))
        if shelter.is_evacuated:
            _ask_unregistered(room, shelter, after)
        publication.sync_fiche(shelter)
        outdated.review_after_shelter_change(shelter)
        if Situation.objects.filter(pk=room.pk, closed_at=None).exists():  # closing a crisis lifts no order
            _notify_managers(room, shelter)


def refresh_stays(room: Room) -> None:
    """Date again the lapse of the stays in a room's shelters, which depends on its evacuations."""
    present = Case.objects.filter(stays__shelter__room=room, stays__left_at=None, situation__closed_at=None)
    status.refresh(present.values_list("pk", flat=True))


@site_language()
def confine_shelters(*, zone: Zone, **kwargs: Any) -> None:
    """Record which shelters an order to stay in now holds."""
    if zone.kind != ZoneKind.CONFINED:
        return
    inside = [] if zone.ended_at else list_shelters(Impact(zone))
    released = [_build_question_uid(zone, each) for each in zone.confined_shelters.all() if each not in inside]
    with follow_shelters(zone.room):
        zone.confined_shelters.set(inside)
    for question in LogEntry.objects.filter(uid__in=released, settled_by=None, strike=None):
        draft = entries.EntryDraft(_("The order is lifted for this shelter."), settles=question, is_follow_up=True)
        entries.create_entry(room=question.room, draft=draft)


def list_shelters(impact: Impact) -> list[Shelter]:
    return [each for each in shelters_queries.select_exposed(impact.zone.room) if impact.judge(each.location)]


@site_language()
def _get_instruction(shelter: Shelter) -> str:
    if shelter.is_evacuated:
        return _("This shelter must be evacuated. Call the crisis team to move its occupants.")
    if shelter.is_confined:
        return destinations.describe_confinement(shelter)
    return _("The order is lifted for this shelter.")


@site_language()
def _notify_managers(room: Room, shelter: Shelter) -> None:
    """If no SMS can reach the shelter itself, the room is asked to phone it. An evacuated one is its emergency."""
    text = f"{shelter.name}. {_get_instruction(shelter)}"
    managers: list[Person] = [Addressee(shelter.phone)]
    if shelter.refuge and shelter.refuge.contact:
        managers.append(shelter.refuge.contact)
    if shelter.room.situation.territory_id != room.situation.territory_id:
        managers += list_nearest_coordinators(shelter.room.situation.territory_id)
    notified = notify(
        to=managers,
        key=f"shelter-order:{shelter.pk}:{ids.uuid7()}",
        territory=room.situation.territory,
        text=text,
        email=Email(subject=text),
        situation=room.situation,
        is_urgent=not is_exercise(room),
    )
    if shelter.is_confined and not (shelter.is_evacuated or notified.sms):
        question = _("Phone the shelter’s manager: %(text)s") % {"text": text}
        draft = entries.EntryDraft(
            question,
            uid=_build_question_uid(shelter.confinements.latest("pk"), shelter),
            kind=EntryKind.QUESTION,
            priority=Priority.URGENT,
            due_at=clock.now(),
            is_follow_up=True,
        )
        entries.create_entry(room=room, draft=draft)


def _ask_unregistered(room: Room, shelter: Shelter, shelters: list[Shelter]) -> None:
    """Ask again for news of those who were said to have gone there, but are not in its register."""
    lists = [room.situation, *queries.select_overlapping(room.situation)]
    gone = Case.objects.filter(queries.IS_NAMED, situation__in=lists, status__in=engine.OUT, merged_into=None)
    gone = gone.exclude(source=StatusSource.SHELTER)
    places = set(gone.values_list("place", flat=True))
    there = [each for each in places if shelter in named_shelters.search(named_shelters.normalize(each), shelters)]
    status.ask_again(cases=gone.filter(place__in=there), source=StatusSource.ROUND)


def _build_question_uid(zone: Zone, shelter: Shelter) -> UUID:
    return uuid5(zone.uid, f"shelter {shelter.pk}")
