"""Add, commit and release resources."""

from dataclasses import dataclass
from uuid import UUID

from django.db import transaction
from django.db.models import Prefetch
from django.utils.translation import gettext as _

from boucle.before.town.models import Equipment, Reserve
from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Commitment, Resource, Room
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.teams import stocks
from boucle.during.crisis.teams.stocks import Stock
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks.models import Task


@dataclass(frozen=True)
class CommitmentDraft:
    quantity: int
    form_key: UUID
    task: Task | None = None
    place: str = ""
    is_out_of_service: bool = False


@transaction.atomic
def add_resource(*, room: Room, user: User, name: str, quantity: int | None, is_team: bool, form_key: UUID) -> None:
    """Add a resource that no plan lists."""
    rules.check_operate(room, user)
    room = actions.lock_room(room)
    key = form_keys.derive(form_key, room.pk)
    if form_keys.find_replay(Resource, key):
        return
    same = next((each for each in stocks.list_stocks(room) if text.fold(each.source.name) == text.fold(name)), None)
    if same is not None:
        raise NotAllowedError(
            _("“%(name)s” is already listed. If this is another one, name it differently.") % {"name": name}
        )
    Resource.objects.create(room=room, name=name, quantity=quantity, is_team=is_team, form_key=key)
    line = site_gettext("Resource added: %(name)s") % {"name": f"{name} ({quantity})" if quantity else name}
    entries.create_entry(room=room, draft=entries.EntryDraft(line), user=user)


def _lock_stock(room: Room, stock: Stock) -> Stock:
    """Lock and reload a resource with its commitments. A plan's entry gets its `Resource` row on first use."""
    source = type(stock.source).objects.select_for_update().filter(pk=stock.source.pk).first()
    if source is None:
        raise NotAllowedError(_("This resource is no longer listed."))
    if not any(each.key == stock.key and each.is_usable for each in stocks.list_stocks(room)):
        raise NotAllowedError(_("This resource is not yours to commit: ask its owner."))
    if isinstance(source, Resource):
        return Stock(None, source, list(stocks.select_current().filter(resource=source)))
    is_team = isinstance(source, Reserve)
    key = {"room": room if is_exercise(room) else None, "reserve" if is_team else "means": source}
    values = {"name": source.name, "quantity": Stock(source, None, []).quantity, "is_team": is_team}
    rows = Resource.objects.filter(**key)
    if not rows.update(**values):
        Resource.objects.create(**key, **values)
    loans = stocks.map_loans([source] if isinstance(source, Equipment) else [], is_played=is_exercise(room))
    current = list(rows.prefetch_related(Prefetch("commitments", stocks.select_current())))
    return stocks.build_stock(source, current, loans[source.pk])


@transaction.atomic
def commit(*, room: Room, user: User, stock: Stock, draft: CommitmentDraft) -> list[Commitment]:
    """Commit units of a resource, or mark them out of service. Raise NotAllowedError if too few are available.

    Return the earlier commitments that may be duplicates, so that the view can warn the user:
    - If the resource's quantity is known, return the commitments with the same task and place.
    - If the quantity is unknown, return all the current commitments.
    """
    rules.check_operate(room, user)
    room = actions.lock_room(room)
    stock = _lock_stock(room, stock)
    assert stock.resource is not None
    fields = {"quantity": draft.quantity, "task": draft.task, "is_out_of_service": draft.is_out_of_service}
    key = form_keys.derive(draft.form_key, stock.key)
    if form_keys.find_replay(Commitment, key):
        return []
    if stock.available is not None and draft.quantity > stock.available:
        shortage = _("Requested: %(count)d. Available: %(left)d.") % {"count": draft.quantity, "left": stock.available}
        holders = [f"{stocks.describe(each, room)}." for each in stock.commitments]
        holders += [f"{stocks.describe_loan(each)}." for each in stock.loans]
        raise NotAllowedError(" ".join([shortage, *holders, _("Ask for fewer, or have some released first.")]))
    place = draft.place or (draft.task.place if draft.task else "")
    commitment = Commitment.objects.create(
        resource=stock.resource, room=room, place=place, since=clock.now(), form_key=key, **fields
    )
    with site_language():
        line = f"{stock.source.name} – {stocks.describe(commitment, room)}"
    entries.create_entry(room=room, draft=entries.EntryDraft(line), user=user)
    return [
        each
        for each in stock.commitments
        if stock.quantity is None or (each.task, each.place) == (commitment.task, place)
    ]


@transaction.atomic
def repair(*, room: Room, user: User, stock: Stock) -> None:
    """Put back in service a resource whose name says that it is out of order."""
    rules.check_operate(room, user)
    room = actions.lock_room(room)
    now = clock.now()
    stock = _lock_stock(room, stock)
    assert stock.resource is not None
    if not stock.fault:
        return
    Commitment.objects.create(
        resource=stock.resource,
        room=room,
        quantity=0,
        is_out_of_service=True,
        since=now,
        released_at=now,
        form_key=stock.repair_key,
    )
    line = site_gettext("Back in service: %(name)s") % {"name": stock.source.name}
    entries.create_entry(room=room, draft=entries.EntryDraft(line), user=user)


def can_release(commitment: Commitment, room: Room, user: User) -> bool:
    """Return whether the user may release a commitment from this room.

    Units committed by another open crisis can be released only by a user who works in that crisis's room.
    """
    is_free = commitment.room_id == room.pk or commitment.is_out_of_service or commitment.room.situation.is_closed
    return is_free or rules.can_operate(commitment.room, user)


@transaction.atomic
def release(*, room: Room, user: User, commitment: Commitment, is_broken: bool = False) -> None:
    """End a commitment: its units become available again or, if `is_broken`, out of service.

    If the commitment belongs to another crisis, the release is logged in both crises.
    """
    rules.check_operate(room, user)
    if not can_release(commitment, room, user):
        raise NotAllowedError(_("Another crisis has committed this resource: ask its crisis team."))
    rooms = [actions.lock_room(each) for each in sorted({room, commitment.room}, key=lambda each: each.pk)]
    current = Commitment.objects.filter(pk=commitment.pk, released_at=None)
    if is_broken:
        changed = current.filter(is_out_of_service=False).update(is_out_of_service=True)
        state = site_gettext("Out of service: %(count)d")
    else:
        changed = current.update(released_at=clock.now())
        state = site_gettext("Available again: %(count)d")
    line = f"{commitment.resource.name} – {state % {'count': commitment.quantity}}"
    for each in rooms if changed else ():
        entries.create_entry(room=each, draft=entries.EntryDraft(line, sender=str(user), is_follow_up=True))
