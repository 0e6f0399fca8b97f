"""Record and log the steps of a request. On one site, a step reaches the other party in the same transaction."""

from collections.abc import Iterable
from uuid import uuid5

from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Channel, Direction
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import RequestStep, ResourceRequest, Room
from boucle.during.crisis.neighbour_sites import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation

BORROWER_KINDS = (Kind.ASKED, Kind.WITHDRAWN)
LENDER_KINDS = (Kind.ACCEPTED, Kind.REFUSED)


def lock_rooms(rooms: Iterable[Room | None]) -> None:
    """Rooms are locked by id, and before requests and equipment, to avoid deadlocks."""
    for room in sorted({each for each in rooms if each}, key=lambda each: each.pk):
        actions.lock_room(room)


def lock_request(request: ResourceRequest, *rooms: Room | None) -> ResourceRequest:
    """Lock and reload a request. Between two territories of this site, first lock the rooms of both, and `rooms`."""
    sides = queries.select_sides(request)
    if request.partner_id:
        lock_rooms([*rooms, *(each.room or find_room(each) for each in sides.all())])
    locked = {each.pk: each for each in sides.select_for_update()}
    if request.pk not in locked:
        raise NotAllowedError(_("This request has changed meanwhile: check its steps."))
    return locked[request.pk]


def add_own_step(
    request: ResourceRequest, kind: str, user: User | None, *, quantity: int | None = None, note: str = ""
) -> None:
    """Record a step that the holder of a locked row takes, and pass it to the other party."""
    add_step(request, RequestStep(kind=kind, quantity=quantity, note=note, is_local=True), user)
    for other in queries.select_sides(request).exclude(pk=request.pk):
        add_step(other, RequestStep(kind=kind, quantity=quantity, note=note, is_local=False), None)


def add_step(request: ResourceRequest, step: RequestStep, user: User | None) -> None:
    step.request = request
    step.at = clock.now()
    step.next_at = step.at if step.is_local and request.neighbour_id else None
    step.save()
    request.state = max(request.state, step.kind, key=Kind.values.index)
    request.room = request.room or find_room(request)
    request.unread_since = step.at if step.kind in LENDER_KINDS and not step.is_local else None
    request.save(update_fields=["state", "room", "unread_since"])
    # Also log the earlier steps, which were not logged if the request had no room at the time.
    for each in request.steps.all():
        log_step(request, each, user if each == step else None)


def find_room(request: ResourceRequest) -> Room | None:
    """Return the territory's latest open room. An exercise request gets an exercise room, and others a real room."""
    running = Situation.objects.running().filter(territory=request.territory_id)
    select = running.exclude if request.is_exercise else running.filter
    situation = select(nature__in=PUBLIC_NATURES).order_by("-activated_at", "-id").first()
    return actions.get_or_create_room(situation) if situation else None


def log_step(request: ResourceRequest, step: RequestStep, user: User | None, *, is_receipt: bool = False) -> None:
    if request.room is None:
        return
    with site_language():
        label = f"{step.get_kind_display()} ({step.quantity})" if step.quantity else step.get_kind_display()
        detail = _("Delivered to the other site") if is_receipt else step.note
        text = " – ".join(filter(None, (queries.describe(request), label, detail)))
    is_sent = step.is_local and not is_receipt
    site = request.party.name
    draft = entries.EntryDraft(
        text,
        uid=uuid5(request.uid, f"{request.pk} {step.kind} {is_receipt}"),
        happened_at=None if is_receipt else step.at,
        direction=Direction.OUT if is_sent else Direction.IN,
        channel=Channel.WEB,
        sender=str(user or "") if is_sent else site,
        recipient=site if is_sent else "",
        is_follow_up=True,  # a loan may outlast the crisis
    )
    entries.create_entry(room=request.room, draft=draft)
