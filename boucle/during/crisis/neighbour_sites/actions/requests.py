"""Take the steps of resource requests, and deliver them between two Boucle sites.

A step is a change in a request's state: asked, accepted, refused, withdrawn or returned.
"""

import json
from dataclasses import asdict, dataclass
from datetime import timedelta
from http import HTTPStatus
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.models import NeighbourSite, RequestStep, ResourceRequest, Room
from boucle.during.crisis.neighbour_sites import queries
from boucle.during.crisis.neighbour_sites.actions import loans, steps
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.sources import fetchers
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, http_client
from boucle.foundation.lifecycle.rules import NotAllowedError

RETRY_INTERVAL = timedelta(seconds=30)
MAX_ACKNOWLEDGEMENT_BYTES = 100_000
MAX_UNANSWERED = 50  # from one site


@dataclass(frozen=True)
class Message:
    """The payload that carries one step from one site to the other."""

    uid: UUID  # of the request
    name: str
    is_exercise: bool
    kind: str
    quantity: int | None
    note: str

    @property
    def receipt(self) -> str:
        return f"{self.uid} {self.kind}"


@transaction.atomic
def create_request(
    *, room: Room, user: User, neighbour: NeighbourSite, name: str, quantity: int, note: str, form_key: UUID
) -> None:
    """Queue a resource request to a neighbouring site. Submitting the same form again has no effect."""
    rules.check_publish(room, user)
    room = actions.lock_room(room)
    if room.situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    fields = {"room": room, "is_incoming": False, "is_exercise": is_exercise(room), "created_at": clock.now()}
    uid = form_keys.derive(form_key, room.pk)
    if form_keys.find_replay(ResourceRequest, uid, "uid", neighbour=neighbour):
        return
    request = neighbour.requests.create(uid=uid, name=name, territory=neighbour.territory, **fields)
    steps.add_own_step(request, Kind.ASKED, user, quantity=quantity, note=note)


def take_step(
    *, request: ResourceRequest, room: Room | None, user: User, kind: str, quantity: int | None, note: str
) -> None:
    """Accept, refuse, withdraw or end a request. If the request has no room yet, attach it to `room`."""
    rules.check_manage(request.territory, user)
    with transaction.atomic():
        request = steps.lock_request(request, room)
        if kind not in queries.list_next_kinds(request):
            raise NotAllowedError(_("This request has changed meanwhile: check its steps."))
        if kind == Kind.ACCEPTED and not quantity:
            raise NotAllowedError(_("Enter the quantity that you lend."))
        if request.room is None and room is not None and not room.situation.is_closed:
            request.room = room
        if request.partner_id:
            loans.take_step(request=request, user=user, kind=kind, quantity=quantity or 0, note=note)
        else:
            steps.add_own_step(request, kind, user, quantity=quantity if kind == Kind.ACCEPTED else None, note=note)
    if kind == Kind.ACCEPTED:
        loans.refuse_if_exhausted(request)


def mark_answer_read(*, request: ResourceRequest, user: User) -> None:
    rules.check_manage(request.territory, user)
    ResourceRequest.objects.filter(pk=request.pk).update(unread_since=None)


@transaction.atomic
def receive_step(*, neighbour: NeighbourSite, message: Message) -> None:
    """Record a step sent by the other site. Ignore a repeated step, and raise NotAllowedError for a forbidden one."""
    # Locked, because a retry may overtake the first attempt.
    NeighbourSite.objects.select_for_update(no_key=True).only("pk").get(pk=neighbour.pk)
    request = neighbour.requests.select_for_update().filter(uid=message.uid).first()
    if request is None and message.kind == Kind.ASKED:
        if neighbour.requests.filter(queries.UNANSWERED).count() >= MAX_UNANSWERED:
            raise NotAllowedError("too many unanswered requests")
        fields = {"uid": message.uid, "name": message.name, "is_exercise": message.is_exercise}
        request = neighbour.requests.create(
            **fields, territory=neighbour.territory, is_incoming=True, created_at=clock.now()
        )
    if request is None or message.kind in (steps.LENDER_KINDS if request.is_incoming else steps.BORROWER_KINDS):
        raise NotAllowedError("unknown request, or a step of the other party")
    if not request.steps.filter(kind=message.kind).exists():
        step = RequestStep(kind=message.kind, quantity=message.quantity, note=message.note, is_local=False)
        steps.add_step(request, step, None)


def deliver_next_step() -> bool:
    """Send one step that is due. A request's steps are sent in order."""
    waiting = RequestStep.objects.filter(next_at__isnull=False)
    earlier = waiting.filter(request=OuterRef("request"), pk__lt=OuterRef("pk"))
    due = waiting.filter(~Exists(earlier), next_at__lte=clock.now(), request__neighbour__is_on=True)
    step = due.select_related("request__neighbour").order_by("next_at").first()
    if step is None:
        return False
    row = waiting.filter(pk=step.pk)
    # If no row matches, another worker has claimed the step.
    if row.filter(next_at=step.next_at).update(next_at=clock.now() + RETRY_INTERVAL):
        error = _post_step(step)
        with transaction.atomic():
            request = ResourceRequest.objects.select_for_update().get(pk=step.request_id)
            if error:
                row.update(error=error)
            elif row.update(next_at=None, error=""):
                steps.log_step(request, step, None, is_receipt=True)
    return True


def _post_step(step: RequestStep) -> str:
    """Post the step to the other site. Return "" if that site acknowledged it, otherwise an error code."""
    request = step.request
    site = step.request.neighbour
    assert site is not None
    message = Message(request.uid, request.name, request.is_exercise, step.kind, step.quantity, step.note)
    try:
        response = http_client.fetch(
            f"{site.url}neighbour-sites/inbox/",
            user_agent=f"Boucle (+{settings.ORIGIN})",
            method="POST",
            headers={"Authorization": f"Bearer {site.key}", "Content-Type": "application/json"},
            body=json.dumps(asdict(message), default=str).encode(),
            allows=fetchers.build_address_filter(site.url),
            max_bytes=MAX_ACKNOWLEDGEMENT_BYTES,
        )
    except http_client.FetchError as error:
        return error.reason
    if response.status != HTTPStatus.OK:
        return str(response.status)
    return "" if response.content == message.receipt.encode() else "invalid"
