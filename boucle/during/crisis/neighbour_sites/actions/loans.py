"""Requests between the territories of one group: ask an owner or the group, assign, and hold what is lent."""

from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.town.models import Equipment, Refuge
from boucle.during.crisis import actions, events, rules
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import RequestStep, ResourceRequest, Room, Shelter
from boucle.during.crisis.neighbour_sites import offers, queries
from boucle.during.crisis.neighbour_sites.actions import steps
from boucle.during.crisis.queries import find_lending_group, is_exercise
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock, form_keys
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.actions.notifier import Email, notify


@dataclass(frozen=True, kw_only=True)
class RequestDraft:
    """Either an offered `record`, or the `variety` and `name` of what the group is asked to find."""

    quantity: int
    form_key: UUID
    record: Equipment | Refuge | None = None
    variety: str = ""
    name: str = ""
    note: str = ""


@dataclass(frozen=True)
class Asked:
    request: ResourceRequest  # the lender's row
    is_notified: bool  # False: none of its coordinators has an email address or a mobile


@transaction.atomic
def ask(*, room: Room, user: User, draft: RequestDraft) -> Asked:
    """Ask an owner, or the group. Submitting the same form again has no effect."""
    rules.check_publish(room, user)
    borrower = room.situation.territory
    is_played = is_exercise(room)
    lender = draft.record.town if draft.record else find_lending_group(borrower)
    if lender is None or lender == borrower:
        raise NotAllowedError(_("There is no group of communes to ask."))
    # The key already holds what was typed. The room and the record are in the form's URL.
    uid = form_keys.derive(draft.form_key, room.pk, offers.build_key(draft.record) if draft.record else "")
    fields: dict[str, Any] = {"uid": uid, "is_exercise": is_played, "created_at": clock.now()}
    received = ResourceRequest(**fields, is_incoming=True, territory=lender, partner=borrower)
    steps.lock_rooms([room, steps.find_room(received)])
    if replay := form_keys.find_replay(ResourceRequest, uid, "uid", neighbour=None, is_incoming=True):
        return _notify_lender(replay, room, user)
    if actions.lock_room(room).situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    sent = ResourceRequest(**fields, is_incoming=False, territory=borrower, partner=lender, room=room)
    offer = _find_offer(sent, draft.record) if draft.record else None
    for each in (sent, received):
        each.name = draft.name
        each.variety = draft.variety
        _save_with_offer(each, offer)
    steps.add_own_step(sent, Kind.ASKED, user, quantity=draft.quantity, note=draft.note)
    received.refresh_from_db()
    return _notify_lender(received, room, user)


def _find_offer(sent: ResourceRequest, record: Equipment | Refuge) -> offers.Offer:
    group = find_lending_group(sent.territory)
    pool = offers.rank(offers.list_pool(group, is_played=sent.is_exercise), sent.territory) if group else []
    offer = next((each for each in pool if each.record == record), None)
    if offer is None:
        raise NotAllowedError(_("This is no longer on offer."))
    if offer.free == 0:
        raise NotAllowedError(_("None is available now. Ask for another, or ask the group."))
    return offer


def _save_with_offer(request: ResourceRequest, offer: offers.Offer | None) -> None:
    if offer is not None:
        request.name = offer.record.name
        request.variety = offer.variety
        request.means = offer.record if isinstance(offer.record, Equipment) else None
        request.refuge = offer.record if isinstance(offer.record, Refuge) else None
    request.save()


@site_language()
def _notify_lender(received: ResourceRequest, room: Room, user: User) -> Asked:
    """The message leaves out what the borrower typed, which may name somebody."""
    what = received.record.name if received.record else received.get_variety_display()
    text = _("%(place)s asks you for: %(what)s (%(count)d).")
    text %= {"place": received.party.name, "what": what, "count": received.quantity}
    coordinators = list_nearest_coordinators(received.territory_id)
    notified = notify(
        to=coordinators,
        key=f"request:{received.pk}:{received.uid.hex}",
        territory=received.territory,
        text=text,
        path=queries.build_url(received),
        email=Email(subject=_("A neighbour asks for your help")),
        situation=room.situation,
        by=user,
        is_urgent=not received.is_exercise,
    )
    return Asked(received, len(notified.unreached) < len(coordinators))


def assign(*, request: ResourceRequest, user: User, record: Equipment | Refuge) -> Asked:
    """Pass a request that the group received to the owner of `record`. If that is the group, lend it at once."""
    rules.check_manage(request.territory, user)
    with transaction.atomic():
        owned = ResourceRequest(territory=record.town, is_exercise=request.is_exercise)
        received = steps.lock_request(request, steps.find_room(owned))
        sent = queries.select_sides(received).filter(is_incoming=False).first()
        if sent is None or sent.room is None or not queries.is_unassigned(received):
            raise NotAllowedError(_("This request has changed meanwhile: check its steps."))
        offer = _find_offer(sent, record)
        if record.town_id != received.territory_id:
            return _notify_lender(_pass_on(sent, received, offer, user), sent.room, user)
        for each in (sent, received):
            _save_with_offer(each, offer)
        quantity = min(received.quantity, offer.free or received.quantity)
        take_step(request=received, user=user, kind=Kind.ACCEPTED, quantity=quantity, note="")
    refuse_if_exhausted(received)
    return Asked(received, is_notified=True)


def _pass_on(sent: ResourceRequest, received: ResourceRequest, offer: offers.Offer, user: User) -> ResourceRequest:
    """Replace the group's row with one for the owner. The group's log keeps the request."""
    asked = received.steps.get(kind=Kind.ASKED)
    owner = offer.record.town
    for each in (sent, received):
        if each.room is not None:
            with site_language():
                passed = _("Passed to %(place)s: %(name)s") % {"place": owner.name, "name": offer.record.name}
                draft = entries.EntryDraft(f"{queries.describe(each)} – {passed}", sender=str(user), is_follow_up=True)
            entries.create_entry(room=each.room, draft=draft)
    received.delete()
    sent.partner = owner
    fields: dict[str, Any] = {"uid": sent.uid, "is_exercise": sent.is_exercise, "created_at": sent.created_at}
    owned = ResourceRequest(**fields, is_incoming=True, territory=owner, partner=sent.territory)
    for each in (sent, owned):
        _save_with_offer(each, offer)
    steps.add_step(owned, RequestStep(kind=Kind.ASKED, quantity=asked.quantity, note=asked.note, is_local=False), None)
    return owned


def take_step(*, request: ResourceRequest, user: User, kind: str, quantity: int, note: str) -> None:
    """Take an allowed step on a locked request."""
    if kind == Kind.REFUSED and not note:
        raise NotAllowedError(_("Give the reason for your refusal."))
    if kind == Kind.ACCEPTED:
        _reserve(request, quantity, user)
    steps.add_own_step(request, kind, user, quantity=quantity if kind == Kind.ACCEPTED else None, note=note)
    if kind == Kind.RETURNED and request.shelter is not None:
        events.places_returned.send(ResourceRequest, shelter=request.shelter, user=user)


def _reserve(request: ResourceRequest, quantity: int, user: User) -> None:
    """The record's lock orders this loan with the others, and with its owner's own use."""
    if request.record is None:
        return
    record = type(request.record).objects.select_for_update(no_key=True).get(pk=request.record.pk)
    free = offers.get_free(record, is_played=request.is_exercise)
    if free is not None and quantity > free:
        raise NotAllowedError(_("Requested: %(count)d. Available: %(left)d.") % {"count": quantity, "left": free})
    if isinstance(record, Refuge):
        sent = queries.select_sides(request).filter(is_incoming=False).first()
        if sent is None:
            raise NotAllowedError(_("This request has changed meanwhile: check its steps."))
        events.places_lent.send(ResourceRequest, request=sent, quantity=quantity, user=user)
        queries.select_sides(request).update(shelter=sent.shelter)


def refuse_if_exhausted(lent: ResourceRequest) -> None:
    """Once the last unit is lent, refuse the requests that still wait for it, so that they look elsewhere.

    Each has its own transaction, because it locks other rooms.
    """
    if lent.record is None:
        return
    same = ResourceRequest.objects.filter(means=lent.means_id, refuge=lent.refuge_id, is_exercise=lent.is_exercise)
    for waiting in same.filter(queries.UNANSWERED):
        with transaction.atomic():
            locked = steps.lock_request(waiting)
            if locked.state == Kind.ASKED and offers.get_free(lent.record, is_played=lent.is_exercise) == 0:
                reason = site_gettext("None is left: the last went to %(place)s.") % {"place": lent.party.name}
                steps.add_own_step(locked, Kind.REFUSED, None, note=reason)


def end_hosting(*, shelter: Shelter, user: User, is_by_host: bool) -> None:
    """Record the return of the places of a lent shelter that has closed."""
    for request in shelter.requests.filter(state=Kind.ACCEPTED, is_incoming=is_by_host):
        steps.add_own_step(steps.lock_request(request), Kind.RETURNED, user, note=site_gettext("Shelter closed"))
