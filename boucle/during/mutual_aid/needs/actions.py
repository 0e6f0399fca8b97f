"""Submit and revise needs (requests for help), and change their deadline and sensitive aspects."""

import re
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from functools import partial
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.mutual_aid import events
from boucle.during.mutual_aid.actions import claim_need, flag_need_as_urgent, lock_need, save_need_fields
from boucle.during.mutual_aid.engine import text_rules
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.matching.actions import notifications, workflow
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select, phones, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.text import join_address
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.actions.contact import HomeDetails
from boucle.foundation.lifecycle.enums import Origin, Purpose, State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import find_group

NEED_FIELDS = ("is_weekly", "moments")
DEFAULT_DELAY = timedelta(days=1)
DEFAULT_TIME = time(18)
MIN_DELAY = timedelta(hours=1)
MAX_TITLE_LENGTH = 120
COMPARED_DIGITS = 6  # the length of the shortest national numbers
Flag = Callable[..., None]  # marks `need` as urgent


def submit_need(
    *,
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle_actions.ContactDetails,
    user: User | None = None,
    is_by_agent: bool = False,
    form_key: UUID | None = None,
    follow: Callable[[str], str] | None,
    alarm: str = "",
    is_declared: bool = False,
    needs_review: bool = False,
    is_graded: bool = False,
    situation: Situation | None = None,
) -> lifecycle_actions.ProposalResult:
    """Create a need. For a duplicate, return the existing need.

    - `is_by_agent` is true if staff entered the need for a caller.
    - `alarm` is any text in which the form detected danger. With `is_graded`, the detector is not run again.
    - `is_declared` is true if a person said so.
    - `needs_review` marks possible spam.
    - `follow` turns the need's secret into the path of its private page, for the emailed receipt. None: no receipt.
    """
    if not (alarm or is_graded) and detector.may_be_in_danger(content["text"]):
        alarm = content["text"]
    if territory.has_left and not is_by_agent:  # nobody would read it there, so the group gets it
        contact = replace(contact, street=fit(Contact, "street", join_address(contact.street, territory.name)))
        territory = find_group(territory)
        content = {**content, "territory": territory.code}

    flag = partial(flag_need_as_urgent, text=alarm, is_declared=is_declared) if alarm else None

    def complete(submission: lifecycle_actions.ProposalResult) -> None:
        _announce(submission.contribution.need, user, flag, is_by_agent=is_by_agent, needs_review=needs_review)
        if contact.email and follow:
            notifications.send_receipt(contribution=submission.contribution, path=follow(submission.secret))

    origin = Origin.STAFF if is_by_agent else Origin.FORM
    create = partial(_create_need, territory, situation, content, contact, user, origin, complete)
    return _create_unless_repeated(create, content, contact, territory.country, form_key, flag)


def _announce(need: Need, user: User | None, flag: Flag | None, *, is_by_agent: bool, needs_review: bool) -> None:
    if needs_review:
        save_need_fields(need, needs_review=True)
    if flag:
        flag(need=need)
    elif is_by_agent and user:
        claim_need(need=need, user=user)
    if is_by_agent or need.is_lift:  # a lift may be an emergency, which cannot wait for the worker
        events.need_described.send(Need, need=need)
        need.refresh_from_db()


@transaction.atomic
def revise_need(
    *,
    need: Need,
    content: dict[str, Any],
    by: rules.Principal,
    seen: int | None = None,
    alarm: str = "",
    is_declared: bool = False,
    contact: dict[str, str] | None = None,
) -> None:
    """Save the requester's revision of a need, reopen the need if it was closed, and flag it for staff.

    `seen` is the need's version on the requester's page; a stale version is refused. `alarm` is any text in which the
    form detected danger. A revision with an alarm is never refused as stale. `contact` holds the `ContactDetails`
    fields to change.
    """
    previous = lock_need(need)
    former_contact = identity.find_author_contact(previous.contribution)
    lifecycle_actions.revise(contribution=need.contribution, content=content, by=by, seen=None if alarm else seen)
    need = lock_need(need)
    if not need.is_open:
        need = workflow.reopen_need(need=need)
    save_need_fields(need, attention_at=clock.now())
    if (need.contribution.text, need.sensitivities) != (previous.contribution.text, previous.sensitivities):
        save_need_fields(need, are_sensitivities_reviewed=False)
    if need.contribution.text != previous.contribution.text:
        save_need_fields(need, text_changed_at=clock.now())
        alarm = alarm or (need.contribution.text if detector.may_be_in_danger(need.contribution.text) else "")
    if alarm:
        flag_need_as_urgent(need=need, text=alarm, is_declared=is_declared)
    if contact:
        _change_contact(lock_need(need), contact)
    former_street = former_contact.street if former_contact else ""
    has_moved = _get_street(need) != text.fold(former_street)
    _renew_emergency(need, previous, former_street if has_moved else "")
    if has_moved:
        save_need_fields(need, are_sensitivities_reviewed=False)
    is_rescheduled = need.next_due_at != previous.next_due_at or (need.is_weekly and not previous.is_weekly)
    workflow.update_match_after_revision(need=need, has_new_terms=has_moved or is_rescheduled)
    events.need_described.send(Need, need=need)


def _renew_emergency(need: Need, previous: Need, former_street: str) -> None:
    """Alert staff again after the requester revises an emergency, in two cases.

    If the address changed, rescuers may be on their way to the wrong place. If the need had been referred to another
    service, that service may never have come and must be informed.
    """
    was_handed_over = previous.stage == Stage.REFERRED and bool(previous.danger_text)
    remarks = []
    if was_handed_over:
        remark = _("Corrected by its author after it was passed on to: %(service)s. Inform that service.")
        remarks += [remark % {"service": previous.service}, need.contribution.text]
    if former_street and (was_handed_over or previous.is_urgent):
        remarks.append(_("The address has changed. It was: %(address)s") % {"address": former_street})
    if remarks:
        flag_need_as_urgent(need=need, text="\n".join(remarks))


@transaction.atomic
def review_sensitivities(*, need: Need, sensitivities: list[str], user: User) -> None:
    """Save a dispatcher's assessment of what the request involves. `sensitivities` holds `Sensitivity` values.

    A match ends if its volunteer's verification level is no longer high enough.
    """
    save_need_fields(
        need,
        reviewed_sensitivities=sensitivities,
        are_sensitivities_reviewed=True,
        sensitivities_reviewed_at=clock.now(),
        sensitivities_reviewed_by=user,
    )
    for match in need.matches.active():
        workflow.end_if_untrusted(workflow.lock_match(match))


@transaction.atomic
def move_need(*, need: Need, situation: Situation, user: User) -> None:
    """Hand a need to a member of another crisis. It changes territory unless that crisis already covers it."""
    need = lock_need(need)
    row = need.contribution
    former = row.territory
    lifecycle_actions.move(contribution=row, situation=situation)
    row.title = row.title.replace(former.name, row.territory.name)[:MAX_TITLE_LENGTH]
    row.save(update_fields=["title"])
    claim_need(need=need, user=user)


@transaction.atomic
def change_deadline(*, need: Need, day: date, time_of_day: time | None) -> None:
    need = lock_need(need)
    previous = need.next_due_at
    save_need_fields(
        need, due_on=day, due_time=time_of_day, due_at=_compute_deadline(day, time_of_day), next_visit_at=None
    )
    workflow.update_match_after_revision(need=need, has_new_terms=need.next_due_at != previous)


def _get_street(need: Need) -> str:
    contact = identity.find_author_contact(need.contribution)
    return text.fold(contact.street) if contact else ""


def _change_contact(need: Need, changes: dict[str, Any]) -> None:
    old = identity.find_author_contact(need.contribution)
    details = HomeDetails(old.name, old.email, old.phone, old.street) if old else HomeDetails()
    if need.is_urgent and (former := ", ".join(filter(None, (getattr(details, name) for name in changes)))):
        # Keep the former contact details. Otherwise anybody with the link could hide where the emergency is.
        line = _("Contact details before a correction: %(details)s") % {"details": former}
        save_need_fields(need, danger_text=f"{line}\n\n{need.danger_text}")
    details = replace(details, **changes)
    lifecycle_actions.save_contact(contribution=need.contribution, purpose=Purpose.AUTHOR, details=details)


def _create_need(
    territory: Territory,
    situation: Situation | None,
    content: dict[str, Any],
    contact: lifecycle_actions.ContactDetails,
    user: User | None,
    origin: Origin,
    on_created: Callable[[lifecycle_actions.ProposalResult], None],
    form_key: UUID | None,
) -> lifecycle_actions.ProposalResult:
    return lifecycle_actions.propose(
        kind="need",
        territory=territory,
        content=content,
        by=rules.Principal(user=user),
        situation=situation or situations_queries.get_current_situation(territory),
        contact=contact,
        on_created=on_created,
        origin=origin,
        form_key=form_key,
    )


def _create_unless_repeated(
    create: Callable[[UUID | None], lifecycle_actions.ProposalResult],
    content: dict[str, Any],
    contact: lifecycle_actions.ContactDetails,
    country: str,
    form_key: UUID | None,
    flag: Flag | None,
) -> lifecycle_actions.ProposalResult:
    """Call `create` with a form key, or return the need that this request repeats, after adding any alarm to it."""
    is_known = bool(_list_earlier_submissions(contact, country))
    # The search holds the write lock, so that the duplicate cannot be closed meanwhile. Most requests skip it.
    with transaction.atomic() if is_known else nullcontext():
        if is_known and (duplicate := _find_duplicate_need(content, contact, country)):
            save_need_fields(duplicate, attention_at=clock.now())
            submission = lifecycle_actions.ProposalResult(duplicate.contribution, "", False)
        else:
            submission = create(form_key)
            if submission.contribution.erased_at is not None:  # asked again after erasing it
                submission = create(None)
        if flag and not submission.is_new:
            flag(need=submission.contribution.need)
            submission.contribution.need.refresh_from_db()
    return submission


def _list_earlier_submissions(contact: lifecycle_actions.ContactDetails, country: str) -> list[int]:
    """Return the ids of the contributions that were sent with the same address, email and phone."""
    if not contact.phone and not contact.email:
        return []
    phone = phones.normalize(contact.phone, country)
    # Numbers are stored as typed, and parsing is slow. However it is written, a number has the same last digits.
    pattern = "%".join(["", *re.findall(r"[0-9]", phone)[-COMPARED_DIGITS:], ""])
    condition = "WHERE street = %s AND email = %s AND phone LIKE %s"
    return [
        each.contribution_id
        for each in fast_select.select(Contact, condition, contact.street, contact.email, pattern)
        if each.contribution_id and phones.normalize(each.phone, country) == phone
    ]


def _find_duplicate_need(
    content: dict[str, Any], contact: lifecycle_actions.ContactDetails, country: str
) -> Need | None:
    """Return the open need that this request duplicates, or None. The address and the deadline must be the same."""
    ids = _list_earlier_submissions(contact, country)
    needs = (
        select_open_needs()
        .filter(pk__in=ids, contribution__text=content["text"], due_time=content.get("due_time") or None)
        .exclude(contribution__state=State.WITHDRAWN)
    )
    needs = needs.filter(due_on=content["due_on"]) if content.get("due_on") else needs
    return needs.order_by("pk").first()


def serialize_need(contribution: Contribution) -> dict[str, Any]:
    need = contribution.need
    return {
        **{name: getattr(need, name) for name in NEED_FIELDS},
        "cares": need.sensitivities,
        "due_on": need.due_on.isoformat() if need.due_on else "",
        "due_time": need.due_time.isoformat("minutes") if need.due_time else "",
    }


def save_need_content(contribution: Contribution, content: dict[str, Any]) -> None:
    need = lifecycle_queries.load_kind_row(contribution, Need)
    need.contribution = contribution
    requested = need.due_on, need.due_time
    need.sensitivities = content.get("cares", need.sensitivities)
    for name in (*NEED_FIELDS, "is_own", "size"):
        if name in content:
            setattr(need, name, content[name])
    if "due_on" in content:
        need.due_on = date.fromisoformat(content["due_on"]) if content["due_on"] else None
    if "due_time" in content:
        need.due_time = time.fromisoformat(content["due_time"]) if content["due_time"] else None
    if need._state.adding:
        need.attention_at = need.text_changed_at = clock.now()
    if need.next_visit_at and (not need.is_weekly or requested != (need.due_on, need.due_time)):
        need.due_at = need.next_due_at
        need.next_visit_at = None
    if need._state.adding or requested != (need.due_on, need.due_time):
        is_for_today = need.due_time is None and text_rules.is_for_today(text.fold(contribution.text))
        need.due_at = _compute_deadline(need.due_on or (clock.today() if is_for_today else None), need.due_time)
    core_actions.save(need)


def _compute_deadline(day: date | None, time_of_day: time | None) -> datetime:
    """Return a need's deadline from the day and time that the requester gave.

    - No day and no time: 24 hours from now.
    - Only a time: the next occurrence of that time.
    - Only a day: 18:00 on that day, or later if needed to leave staff an hour, but never after 23:59.
    """
    if day is None:
        if time_of_day is None:
            return clock.now() + DEFAULT_DELAY
        day = clock.today() + timedelta(days=time_of_day <= timezone.localtime(clock.now()).time())
    deadline = timezone.make_aware(datetime.combine(day, time_of_day or DEFAULT_TIME))
    if time_of_day is not None:
        return deadline
    return min(max(deadline, clock.now() + MIN_DELAY), deadline.replace(hour=23, minute=59))
