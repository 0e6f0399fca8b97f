"""A report comes in, is corrected, taken back or erased; its message in the room follows."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import F, Q
from django.utils.translation import gettext as _

from boucle.during.watch import actions as rooms
from boucle.during.watch.enums import Origin
from boucle.during.watch.models import Message, Observation, Signal
from boucle.during.watch.reading import first
from boucle.during.watch.signals import arriving, belonging, queue
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock
from boucle.foundation.core.pictures import Picture
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.actions.contact import KEPT_AFTER_SITUATION
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages import actions as messages
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

ACCEPTED_AFTER_CLOSING = timedelta(days=2)  # from a form that was opened before


def take_observation(
    *,
    territory: Territory,
    content: dict[str, Any],
    photo: Picture | None,
    contact: lifecycle.ContactDetails,
    author: str,
    user: User | None = None,
    form_key: UUID | None = None,
    follow: Callable[[str], str],
    home: Territory | None = None,
    is_urgent: bool = False,
) -> lifecycle.Proposed:
    """`author`: by which the same voice is known again, when no telephone nor address was left. `follow`: the path of
    the private page for a secret. `home`: where the form was opened. Raises NotPossible when no room can take it."""
    situation = find_receiving_situation(territory, home or territory)
    if situation is None:
        raise rules.NotPossible(_("Nobody follows reports here at the moment. In danger, call 112."))
    with transaction.atomic():
        made = lifecycle.propose(
            kind="observation",
            territory=territory,
            content={**content, "topic": first.classify_texts([content["text"]])[0].topic},
            by=rules.By(user=user),
            situation=None if situation.is_closed else situation,
            contact=contact,
            form_key=form_key,
        )
        if made.is_new:
            if photo is not None:
                Observation.objects.filter(pk=made.contribution.pk).update(photo=photo.image)
            tell_room(
                made.contribution, situation, author=contact.phone or contact.email or author, is_urgent=is_urgent
            )
    if made.is_new and contact.email:
        messages.send_receipt(contribution=made.contribution, path=follow(made.secret))
    return made


def find_receiving_situation(territory: Territory, home: Territory) -> Situation | None:
    """The one under way there. Rather than lose a report: one elsewhere in `home`, or one that has just closed."""
    if current := situations.current(territory):
        return current
    related = Situation.objects.filter(Q(territory__outward__outside=home) | Q(territory__inward__inside=territory))
    recent = related.filter(Q(closed_at=None) | Q(closed_at__gt=clock.now() - ACCEPTED_AFTER_CLOSING))
    ordered = recent.filter(nature__in=PUBLIC_NATURES).order_by(F("closed_at").desc(nulls_first=True), "-id")
    return ordered.select_related("territory").first()


def belongs_elsewhere(territory: Territory, home: Territory) -> bool:
    """Whether the only room is that of another commune, while this one has members of its own to notify."""
    situation = find_receiving_situation(territory, home)
    if situation is None or territory == home or territories.is_within(territory.pk, situation.territory_id):
        return False
    return Scope.objects.filter(accounts.covering(territory.pk, None), can_see=True, user__is_active=True).exists()


def tell_room(
    contribution: Contribution, situation: Situation, *, author: str = "", is_urgent: bool = False
) -> Message:
    draft = arriving.MessageDraft(
        text=contribution.text,
        origin=Origin.RESIDENT,
        said_at=contribution.created_at,
        author=author,
        external_id=str(contribution.uid),
        place=name_place(contribution, situation),
        lat=contribution.lat,
        lon=contribution.lon,
        contribution=contribution,
        is_urgent=is_urgent,
    )
    return arriving.receive_messages(room=rooms.open_room(situation), drafts=[draft])[0]


def name_place(contribution: Contribution, situation: Situation) -> str:
    """With its commune, where the room watches several."""
    commune = contribution.territory.name
    is_known = contribution.territory_id == situation.territory_id or commune in contribution.address
    return ", ".join(filter(None, [contribution.address, "" if is_known else commune]))


@transaction.atomic
def correct_observation(
    *,
    contribution: Contribution,
    content: dict[str, Any],
    photo: Picture | None,
    by: rules.By,
    seen: int | None,
    is_urgent: bool = False,
) -> None:
    """Those who follow the signal read the new words."""
    revised = lifecycle.revise(contribution=contribution, content=content, by=by, seen=seen)
    if photo is not None:
        Observation.objects.filter(pk=contribution.pk).update(photo=photo.image)
    for message in contribution.messages.select_related("room__situation"):
        belonging.correct_message(
            message=message,
            text=revised.text,
            place=name_place(revised, message.room.situation),
            lat=revised.lat,
            lon=revised.lon,
            is_urgent=is_urgent,
        )


def follow_transition(transition_id: int) -> None:
    """What was withdrawn leaves the room, and returns when it is restored."""
    contribution = Transition.objects.select_related("contribution__situation").get(pk=transition_id).contribution
    if contribution.state != State.WITHDRAWN:
        Observation.objects.filter(pk=contribution.pk).update(awaits_erasure=False)
        place = contribution.territory
        situation = contribution.situation or find_receiving_situation(place, place)
        if contribution.erased_at is None and not contribution.messages.exists() and situation is not None:
            tell_room(contribution, situation)
    elif not is_open_emergency(contribution):
        forget_observation(contribution)


def is_open_emergency(contribution: Contribution) -> bool:
    """Withdrawing it is not enough: its author may be under threat, or have given up. Staff check first."""
    return Signal.objects.filter(queue.OPEN, queue.URGENT, messages__contribution=contribution).exists()


@transaction.atomic
def defer_erasure(*, contribution: Contribution, by: rules.By) -> None:
    if contribution.state != State.WITHDRAWN:
        lifecycle.withdraw(contribution=contribution, by=by)
    Observation.objects.filter(pk=contribution.pk).update(awaits_erasure=True)


def finish_withdrawals() -> int:
    """Remove the withdrawn emergencies that staff have since checked; returns how many."""
    kept = Q(pk__in=Message.objects.values("contribution")) | Q(observation__awaits_erasure=True)
    withdrawn = Contribution.objects.filter(kept, kind="observation", state=State.WITHDRAWN)
    checked = [each for each in withdrawn if not is_open_emergency(each)]
    for contribution in checked:
        if Observation.objects.filter(pk=contribution.pk, awaits_erasure=True).exists():
            lifecycle.erase(contribution=contribution, by=rules.By(author_of=contribution.uid))
        else:
            forget_observation(contribution)
    return len(checked)


def forget_observation(contribution: Contribution) -> None:
    """Deletes its message."""
    belonging.delete_messages(contribution.messages.all())


def forget_photos() -> int:
    """They may show faces: they go when the addresses of their authors do. Gives how many were deleted."""
    before = clock.now() - KEPT_AFTER_SITUATION
    is_old = Q(contribution__situation__closed_at__lt=before)
    is_old |= Q(contribution__situation=None, contribution__created_at__lt=before)
    return Observation.objects.filter(is_old, photo__isnull=False).update(photo=None)
