"""Submit, correct, withdraw and erase residents' reports, and update the matching messages in the crisis room."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Q, QuerySet

from boucle.during.cases.actions import listing, reports
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, events
from boucle.during.crisis.enums import MessageCategory, Origin
from boucle.during.crisis.models import Message, Observation, Room, Signal
from boucle.during.crisis.signals import classifier, queue, routing
from boucle.during.crisis.signals.actions import ingest, membership
from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.images import EncodedImage
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.actions.contact import RETENTION_AFTER_SITUATION
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.values import Address


def submit_observation(
    *,
    route: routing.Route,
    content: dict[str, Any],
    photo: EncodedImage | None,
    contact: lifecycle_actions.ContactDetails,
    author: str,
    user: User | None = None,
    form_key: UUID | None = None,
    follow: Callable[[str], str],
    classification: classifier.Classification | None = None,
    is_urgent: bool = False,
    location: Address | None = None,
    about: tuple[Case, Report] | None = None,
    name: str = "",
    size: int | None = None,
) -> lifecycle_actions.ProposalResult:
    """Store a report in the room that `route` must have. `author` identifies one who left no phone or email."""
    situation = route.situation
    assert situation is not None
    reading = classification or classifier.read_direct(content["text"], MessageCategory.DAMAGE)
    room = actions.get_or_create_room(situation)

    def prepare(report: Contribution) -> Callable[[lifecycle_actions.ProposalResult], None]:
        draft = _build_draft(report, situation, contact.phone or contact.email or author, is_urgent)
        address = location._replace(words=draft.place) if location else None
        saves = _prepare_saves(room, replace(draft, location=address, name=name, size=size), reading, about)
        return partial(_complete_report, route, photo, follow if contact.email else None, saves)

    return lifecycle_actions.propose(
        kind="observation",
        territory=route.place,
        content={**content, "territory": route.place.code},
        by=rules.Principal(user=user),
        situation=None if situation.is_closed else situation,
        contact=contact,
        prepare=prepare,
        form_key=form_key,
    )


def _prepare_saves(
    room: Room, draft: ingest.MessageDraft, reading: classifier.Classification, about: tuple[Case, Report] | None
) -> list[Callable[[], object]]:
    """`about` is the unsaved row of the people concerned, with their news."""
    if about is None:
        return [ingest.prepare_message(room=room, draft=draft, classification=reading)]
    row, news = about
    return [
        listing.prepare_uncompared(situation=room.situation, row=row, report=news),
        ingest.prepare_message(room=room, draft=replace(draft, case=row), classification=reading),
    ]


def _complete_report(
    route: routing.Route,
    photo: EncodedImage | None,
    follow: Callable[[str], str] | None,
    saves: list[Callable[[], object]],
    proposed: lifecycle_actions.ProposalResult,
) -> None:
    _save_photo(proposed.contribution, photo)
    if follow:
        messages_actions.send_receipt(contribution=proposed.contribution, path=follow(proposed.secret))
    for save in saves:
        save()
    if route.may_concern_others:
        signal = Signal.objects.get(messages__contribution=proposed.contribution)
        events.others_concerned.send(Signal, item=signal, place=route.place)


def _save_photo(contribution: Contribution, photo: EncodedImage | None) -> None:
    if photo is not None:
        Observation.objects.filter(pk=contribution.pk).update(photo=photo.image)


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
    return fit(Message, "place", ", ".join(filter(None, [contribution.address, "" if is_known else commune])))


@transaction.atomic
def correct_observation(
    *,
    contribution: Contribution,
    content: dict[str, Any],
    photo: EncodedImage | None,
    by: rules.Principal,
    seen: int | None,
    is_in_danger: bool | None = None,
) -> None:
    """Save an author's correction, as news. A danger that they do not take back is declared again."""
    revised = lifecycle_actions.revise(contribution=contribution, content=content, by=by, seen=seen)
    _save_photo(contribution, photo)
    for message in _lock_messages(contribution).select_related("room__situation"):
        _correct_message(message, revised, is_in_danger=is_in_danger)


def update_outdated_messages(contribution: Contribution) -> None:
    """Apply to a report's messages a correction that they missed. Call this inside a transaction."""
    for message in _lock_messages(contribution).select_related("room__situation"):
        if (message.text, message.place) != (contribution.text, _format_place(contribution, message.room.situation)):
            _correct_message(message, contribution, is_in_danger=False)


def _correct_message(message: Message, report: Contribution, *, is_in_danger: bool | None) -> None:
    is_urgent = message.declares_danger if is_in_danger is None else is_in_danger
    place = _format_place(report, message.room.situation)
    membership.correct_message(
        message=message, text=report.text, place=place, lat=report.lat, lon=report.lon, is_urgent=is_urgent
    )
    if is_urgent and message.case:
        reports.record(case=message.case, report=Report(source=StatusSource.SIGNAL, status=CaseStatus.HELP))


def sync_after_transition(transition_id: int) -> None:
    """Remove a withdrawn report from the room, unless it is an open emergency. Put a restored report back."""
    contribution = Transition.objects.select_related("contribution__situation").get(pk=transition_id).contribution
    if contribution.state != State.WITHDRAWN:
        Observation.objects.filter(pk=contribution.pk).update(awaits_erasure=False)
        situation = contribution.situation or routing.find_receiving_situation(contribution.territory)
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
