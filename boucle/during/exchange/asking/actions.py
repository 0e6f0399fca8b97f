"""A need comes in, by its author or by an agent on the telephone, and is revised."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, time
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange import queries
from boucle.during.exchange.actions import claim_need, flag_need, lock_need, update_need
from boucle.during.exchange.asking.content import compute_deadline
from boucle.during.exchange.deciding.queries import is_unfollowed
from boucle.during.exchange.enums import RUNNING
from boucle.during.exchange.matching import actions as matching
from boucle.during.exchange.matching import notifications, people
from boucle.during.exchange.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Origin, Purpose, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.models import Territory


def take_need(
    *,
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle.ContactDetails,
    user: User | None = None,
    is_by_agent: bool = False,
    form_key: UUID | None = None,
    follow: Callable[[str], str] | None,
    alarm: str = "",
    needs_review: bool = False,
) -> lifecycle.Proposed:
    """A repeated request gives back the first. `follow` builds the private path for the receipt (None: no receipt);
    `alarm` is what the form found alarming."""
    alarm = alarm or (content["text"] if detector.may_be_in_danger(content["text"]) else "")
    with transaction.atomic():
        known = _find_same_need(content, contact)
        made = lifecycle.Proposed(known.contribution, "", False) if known else None
        made = made or _create_need(territory, content, contact, user, is_by_agent, form_key)
        need = made.contribution.need
        if made.is_new and needs_review:
            update_need(need, needs_review=True)
        if alarm:
            flag_need(need=need, text=alarm)
        elif known:
            update_need(need, attention_at=clock.now())
        if is_by_agent and user and made.is_new and not alarm:
            claim_need(need=need, user=user)
        if made.is_new and contact.email and follow:
            notifications.send_receipt(contribution=made.contribution, path=follow(made.secret))
    need.refresh_from_db()
    if made.is_new and not is_by_agent and is_unfollowed(need):
        matching.ask_best_neighbour(need)
    return made


@transaction.atomic
def revise_need(
    *,
    need: Need,
    content: dict[str, Any],
    by: rules.By,
    seen: int | None = None,
    alarm: str = "",
    contact: dict[str, str] | None = None,
) -> None:
    """New information reopens a closed need and goes back to staff. A stale form never holds up an alarm.

    `contact` holds the fields of `ContactDetails` that change."""
    before = lock_need(need)
    street = _get_street(before)
    lifecycle.revise(contribution=need.contribution, content=content, by=by, seen=None if alarm else seen)
    need = lock_need(need)
    if not need.is_open:
        need = matching.reopen_need(need=need)
    update_need(need, attention_at=clock.now())
    if (need.contribution.text, need.cares) != (before.contribution.text, before.cares):
        update_need(need, are_cares_reviewed=False)
    if need.contribution.text != before.contribution.text:
        update_need(need, text_changed_at=clock.now())
        alarm = alarm or (need.contribution.text if detector.may_be_in_danger(need.contribution.text) else "")
    if alarm:
        flag_need(need=need, text=alarm)
    if contact:
        _change_contact(lock_need(need), contact)
    has_moved = _get_street(need) != street
    if has_moved:
        update_need(need, are_cares_reviewed=False)
    is_rescheduled = need.next_due_at != before.next_due_at or (need.is_weekly and not before.is_weekly)
    matching.follow_change(need=need, has_new_terms=has_moved or is_rescheduled)


@transaction.atomic
def review_cares(*, need: Need, cares: list[str], user: User) -> None:
    """A dispatcher sets what the request involves. A match that now needs a higher level ends."""
    update_need(
        need, reviewed_cares=cares, are_cares_reviewed=True, cares_reviewed_at=clock.now(), cares_reviewed_by=user
    )
    for match in need.matches.filter(standing__in=RUNNING):
        matching.end_if_untrusted(matching.lock_match(match))


@transaction.atomic
def change_deadline(*, need: Need, day: date, at: time | None) -> None:
    need = lock_need(need)
    before = need.next_due_at
    update_need(need, due_on=day, due_time=at, due_at=compute_deadline(day, at), next_visit_at=None)
    matching.follow_change(need=need, has_new_terms=need.next_due_at != before)


def _get_street(need: Need) -> str:
    contact = people.get_contact(need.contribution)
    return texts.fold(contact.street) if contact else ""


def _change_contact(need: Need, changes: dict[str, str]) -> None:
    old = people.get_contact(need.contribution)
    details = (
        lifecycle.ContactDetails(old.name, old.email, old.phone, old.street) if old else lifecycle.ContactDetails()
    )
    if need.is_urgent and (former := ", ".join(filter(None, (getattr(details, name) for name in changes)))):
        # Whoever holds the link must not be able to hide where the emergency is.
        line = _("Contact details before a correction: %(details)s") % {"details": former}
        update_need(need, danger_text=f"{line}\n\n{need.danger_text}")
    details = replace(details, **changes)
    lifecycle.save_contact(
        contribution=need.contribution, purpose=Purpose.AUTHOR, details=details or replace(details, name="—")
    )


def _create_need(
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle.ContactDetails,
    user: User | None,
    is_by_agent: bool,
    form_key: UUID | None,
) -> lifecycle.Proposed:
    # After the Back button, the same form may carry new information: only a true repeat is dropped.
    earlier = Contribution.objects.filter(form_key=form_key).first() if form_key else None
    is_edited = earlier is not None and (
        earlier.kind != "need"
        or earlier.text != content["text"]
        or earlier.erased_at is not None
        or bool(contact) != earlier.contacts.filter(phone=contact.phone, street=contact.street).exists()
    )
    return lifecycle.propose(
        kind="need",
        territory=territory,
        content=content,
        by=rules.By(user=user),
        situation=situations.current(territory),
        contact=contact,
        origin=Origin.STAFF if is_by_agent else Origin.FORM,
        form_key=None if is_edited else form_key,
    )


def _find_same_need(content: dict[str, Any], contact: lifecycle.ContactDetails) -> Need | None:
    """Another address or deadline makes it another request."""
    if not contact.phone and not contact.email:
        return None
    needs = (
        queries.select_open_needs()
        .filter(
            contribution__text=content["text"],
            contribution__contacts__phone=contact.phone,
            contribution__contacts__email=contact.email,
            contribution__contacts__street=contact.street,
            due_time=content.get("due_time") or None,
        )
        .exclude(contribution__state=State.WITHDRAWN)
    )
    return (needs.filter(due_on=content["due_on"]) if content.get("due_on") else needs).first()
