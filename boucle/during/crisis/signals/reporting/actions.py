"""Submit, correct, withdraw and erase residents' reports, and update the matching messages in the crisis room."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import F, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.classification import classifier
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Observation, Room, Signal
from boucle.during.crisis.signals import queue, similarity_index
from boucle.during.crisis.signals.actions import ingest, membership
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.images import EncodedImage
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.actions.contact import RETENTION_AFTER_SITUATION
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

ACCEPTED_AFTER_CLOSING = timedelta(days=2)  # for forms opened before the situation closed


def submit_observation(
    *,
    territory: Territory,
    content: dict[str, Any],
    photo: EncodedImage | None,
    contact: lifecycle_actions.ContactDetails,
    author: str,
    user: User | None = None,
    form_key: UUID | None = None,
    follow: Callable[[str], str],
    home: Territory | None = None,
    crisis: str = "",
    is_urgent: bool = False,
) -> lifecycle_actions.ProposalResult:
    """Store a report and send it to a crisis room. Raises NotAllowedError if no room can receive it.

    `author` identifies a repeat author who left no phone or email. `follow` returns the path of the private page, given
    its secret. `home` is the territory whose form was used. `crisis` is the id of the situation that the author chose.
    """
    situation = _choose_situation(territory, home or territory, content, crisis)
    classification = classifier.classify_with_danger([content["text"]])[0]
    room = actions.get_or_create_room(situation)

    def prepare(report: Contribution) -> Callable[[lifecycle_actions.ProposalResult], None]:
        draft = _build_draft(report, situation, contact.phone or contact.email or author, is_urgent)
        save_message = ingest.prepare_message(room=room, draft=draft, classification=classification)
        return partial(_complete_report, photo, follow if contact.email else None, save_message)

    return lifecycle_actions.propose(
        kind="observation",
        territory=territory,
        content={**content, "topic": classification.topic},
        by=rules.Principal(user=user),
        situation=None if situation.is_closed else situation,
        contact=contact,
        prepare=prepare,
        form_key=form_key,
    )


def _complete_report(
    photo: EncodedImage | None,
    follow: Callable[[str], str] | None,
    save_message: Callable[[], object],
    proposed: lifecycle_actions.ProposalResult,
) -> None:
    _save_photo(proposed.contribution, photo)
    if follow:
        messages_actions.send_receipt(contribution=proposed.contribution, path=follow(proposed.secret))
    save_message()


def _save_photo(contribution: Contribution, photo: EncodedImage | None) -> None:
    if photo is not None:
        Observation.objects.filter(pk=contribution.pk).update(photo=photo.image)


def _choose_situation(territory: Territory, home: Territory, content: dict[str, Any], chosen: str) -> Situation:
    situation = find_matching_situation(territory, content, chosen) or find_receiving_situation(territory, home)
    if situation is None:
        raise rules.NotAllowedError(_("Nobody follows reports here at the moment. In danger, call 112."))
    return situation


def find_receiving_situation(territory: Territory, home: Territory) -> Situation | None:
    """Return the situation that should receive a report about `territory`, or None.

    `home` is the territory whose form was used. Try these in order:
    - The current situation of `territory`.
    - An open situation in a territory that encloses `territory` or lies inside `home`.
    - A situation that has just closed in one of those territories.
    """
    if current := situations_queries.get_current_situation(territory):
        return current
    related = Situation.objects.filter(Q(territory__outward__outside=home) | Q(territory__inward__inside=territory))
    recent = related.filter(Q(closed_at=None) | Q(closed_at__gt=clock.now() - ACCEPTED_AFTER_CLOSING))
    ordered = recent.public().order_by(F("closed_at").desc(nulls_first=True), "-id")
    return ordered.select_related("territory").first()


def find_matching_situation(territory: Territory, content: dict[str, Any], chosen: str = "") -> Situation | None:
    """Choose the situation for a report when several open situations cover the territory.

    Return the situation that has the most similar messages. If no message is similar, return the situation that the
    author selected (`chosen` is its id). Return None if there is neither, or if fewer than two situations are open.
    """
    running = _list_covering_situations(territory.pk)
    if len(running) < 2:
        return None
    place, lat, lon = content.get("address", ""), content.get("lat"), content.get("lon")
    features = similarity_index.extract_features(content["text"], Origin.RESIDENT, place, lat, lon, "")
    scores = {}
    for situation in running:
        candidates = similarity_index.load_candidates(actions.get_or_create_room(situation), [features])
        if match := candidates.find_match(features):
            scores[situation] = match.score
    default = next((each for each in running if str(each.pk) == chosen), None)
    return max(scores, key=scores.__getitem__, default=default)


@fast_select.cache_sql
def _list_covering_situations(territory_id: int) -> QuerySet[Situation]:
    return Situation.objects.running().public().filter(territory__inward__inside=territory_id)


def is_crisis_only_elsewhere(territory: Territory, home: Territory) -> bool:
    """Return whether a report about `territory` would go to a crisis that does not cover that territory.

    Return False if no member is responsible for `territory`. In that case, only the staff of the other crisis can read
    the report.
    """
    situation = None if territory == home else find_receiving_situation(territory, home)
    if situation is None or territories_queries.is_within(territory.pk, situation.territory_id):
        return False
    return Scope.objects.filter(
        accounts_queries.match_covering(territory.pk, None), can_operate=True, user__is_active=True
    ).exists()


def _build_draft(
    contribution: Contribution, situation: Situation, author: str = "", is_urgent: bool = False
) -> ingest.MessageDraft:
    return ingest.MessageDraft(
        text=contribution.text,
        origin=Origin.RESIDENT,
        said_at=min(contribution.created_at, clock.acted_at()),
        author=author,
        external_id=str(contribution.uid),
        place=_format_place(contribution, situation),
        lat=contribution.lat,
        lon=contribution.lon,
        contribution=contribution,
        is_urgent=is_urgent,
    )


def _format_place(contribution: Contribution, situation: Situation) -> str:
    commune = contribution.territory.name
    is_known = contribution.territory_id == situation.territory_id or commune in contribution.address
    return ", ".join(filter(None, [contribution.address, "" if is_known else commune]))[:200]


@transaction.atomic
def correct_observation(
    *,
    contribution: Contribution,
    content: dict[str, Any],
    photo: EncodedImage | None,
    by: rules.Principal,
    seen: int | None,
    is_urgent: bool = False,
) -> None:
    revised = lifecycle_actions.revise(contribution=contribution, content=content, by=by, seen=seen)
    _save_photo(contribution, photo)
    for message in _lock_messages(contribution).select_related("room__situation"):
        _correct_message(message, revised, is_urgent=is_urgent)


def update_outdated_messages(contribution: Contribution) -> None:
    """Apply to a report's messages a correction that they missed. Call this inside a transaction."""
    for message in _lock_messages(contribution).select_related("room__situation"):
        if (message.text, message.place) != (contribution.text, _format_place(contribution, message.room.situation)):
            _correct_message(message, contribution, is_urgent=False)


def _correct_message(message: Message, report: Contribution, *, is_urgent: bool) -> None:
    place = _format_place(report, message.room.situation)
    membership.correct_message(
        message=message, text=report.text, place=place, lat=report.lat, lon=report.lon, is_urgent=is_urgent
    )


def sync_after_transition(transition_id: int) -> None:
    """Remove a withdrawn report from the room, unless it is an open emergency. Put a restored report back."""
    contribution = Transition.objects.select_related("contribution__situation").get(pk=transition_id).contribution
    if contribution.state != State.WITHDRAWN:
        Observation.objects.filter(pk=contribution.pk).update(awaits_erasure=False)
        place = contribution.territory
        situation = contribution.situation or find_receiving_situation(place, place)
        if contribution.erased_at is None and not contribution.messages.exists() and situation is not None:
            room = actions.get_or_create_room(situation)
            ingest.ingest_messages(room=room, drafts=[_build_draft(contribution, situation)])
    elif not is_open_emergency(contribution):
        delete_observation_messages(contribution)


def is_open_emergency(contribution: Contribution) -> bool:
    """Return whether a report is part of an emergency that staff have not ended.

    Withdrawing the report does not end the emergency, because its author may be under threat.
    """
    return Signal.objects.filter(queue.OPEN, queue.URGENT, messages__contribution=contribution).exists()


@transaction.atomic
def defer_erasure(*, contribution: Contribution, by: rules.Principal) -> None:
    if contribution.state != State.WITHDRAWN:
        lifecycle_actions.withdraw(contribution=contribution, by=by)
    Observation.objects.filter(pk=contribution.pk).update(awaits_erasure=True)


def finish_withdrawals() -> int:
    """Remove or erase the withdrawn reports that are no longer open emergencies, and return how many."""
    is_pending = Q(pk__in=Message.objects.values("contribution")) | Q(observation__awaits_erasure=True)
    withdrawn = Contribution.objects.filter(is_pending, kind="observation", state=State.WITHDRAWN)
    checked = [each for each in withdrawn if not is_open_emergency(each)]
    for contribution in checked:
        if Observation.objects.filter(pk=contribution.pk, awaits_erasure=True).exists():
            lifecycle_actions.erase(contribution=contribution, by=rules.Principal(author_of=contribution.uid))
        else:
            delete_observation_messages(contribution)
    return len(checked)


@transaction.atomic
def delete_observation_messages(contribution: Contribution) -> None:
    membership.delete_messages(_lock_messages(contribution))


def _lock_messages(contribution: Contribution) -> QuerySet[Message]:
    """Return a report's messages once their rooms are locked, since grouping may replace them until then."""
    for room in Room.objects.filter(messages__contribution=contribution):
        actions.lock_room(room)
    return contribution.messages.all()


def purge_photos() -> int:
    """Delete photos, which may show faces, when their authors' contacts expire. Returns the count."""
    cutoff = clock.now() - RETENTION_AFTER_SITUATION
    is_old = Q(contribution__situation__closed_at__lt=cutoff)
    is_old |= Q(contribution__situation=None, contribution__created_at__lt=cutoff)
    return Observation.objects.filter(is_old, photo__isnull=False).update(photo=None)


def save_observation_content(contribution: Contribution, content: dict[str, Any]) -> None:
    observation = lifecycle_queries.load_kind_row(contribution, Observation)
    observation.topic = content.get("topic", observation.topic)
    core_actions.save(observation)
