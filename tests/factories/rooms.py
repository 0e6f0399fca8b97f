"""A crisis room in Bron, and those who sit in it."""

from dataclasses import dataclass

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Origin, VerificationLevel
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.signals.actions import ingest, verification
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.during.crisis.signals.actions.verification import Evidence
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, contributions, situations


@dataclass(frozen=True)
class Crew:
    """`phone` sees and writes; `checker` and `press` make public too; `mayor` coordinates; `outsider` may not enter."""

    room: Room
    phone: User
    checker: User
    press: User
    mayor: User
    outsider: User


def crew(*, is_exercise: bool = False, place=None) -> Crew:
    here = place or territories_actions.open_territory(territory=contributions.commune())
    mayor = accounts.coordinator(here, name="Mayor")
    make = situations.exercise if is_exercise else situations.situation
    room = actions.get_or_create_room(make(here, by=mayor))
    people = {
        "phone": accounts.referent(here, rights=frozenset({Right.SEE, Right.OPERATE}), name="Telephone"),
        "checker": accounts.referent(here, name="Checker"),
        "press": accounts.referent(here, name="Communication"),
        "mayor": mayor,
    }
    for role, user in people.items():
        actions.take_seat(room=room, user=user, role=role)
    return Crew(room=room, outsider=accounts.stranger(), **people)


def signal(room: Room, *texts: str, copied: str = "", origin: Origin = Origin.RESIDENT) -> Signal:
    """A signal with one independent author per text, plus somebody who reposts `copied`."""
    drafts = [MessageDraft(text, origin) for text in (*texts, *([copied] if copied else []))]
    received = ingest.ingest_messages(room=room, drafts=drafts)
    one = received[0].signal
    Message.objects.filter(pk__in=[message.pk for message in received]).update(signal=one, copies=None)
    if copied:
        Message.objects.filter(pk=received[-1].pk).update(copies=received[texts.index(copied)])
    Signal.objects.filter(pk=one.pk).update(messages_count=len(received), source_count=len(texts))
    return Signal.objects.select_related("room__situation__territory").get(pk=one.pk)


def confirmed(territory: Territory) -> Signal:
    """A signal that two people reported, and that was found true; the same one again for the same territory."""
    found = Signal.objects.filter(
        room__situation__territory=territory, verification_level=VerificationLevel.CONFIRMED
    ).first()
    if found is not None:
        return found
    made = signal(actions.get_or_create_room(contributions.situation(territory)), "Pas d’eau", "Le robinet est à sec")
    evidence = Evidence(list(made.messages.values_list("pk", flat=True)))
    decider = contributions.default_decider(territory)
    return verification.confirm_signal(signal=made, user=decider, evidence=evidence)


def list_waiting_signals(room: Room) -> list[Signal]:
    """Return the signals of the room's first tab, in its order."""
    rows = worklist.list_rows(worklist.select_items(room.situation).filter(kind="signal"), room.situation)
    signals = Signal.objects.in_bulk([row.record_id for row in rows])
    return [signals[row.record_id] for row in rows]
