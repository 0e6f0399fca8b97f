"""Record that entries were checked and are still accurate."""

from datetime import date

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.entries import queries, types
from boucle.before.plans.entries.actions import history, locking
from boucle.before.plans.enums import EntryVerb, MilestoneType
from boucle.before.plans.models import Entry, Milestone, Plan, Section
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def verify_entry(*, entry: Entry, user: User) -> None:
    locking.lock_for_edit(entry.section, user)
    _mark_verified([locking.reload_entry(entry)], user)
    actions.invalidate_pages(entry.section.plan)


@transaction.atomic
def verify_entries(*, section: Section, user: User) -> int:
    """Mark a section's entries as checked today, and return how many were not already."""
    locking.lock_for_edit(section, user)
    type_ = types.BY_CONTENT.get(section.content)
    if type_ is None:
        raise NotAllowedError(_("This section is text only: it has no lines."))
    entries = list(type_.model._default_manager.filter(section=section))
    count = _mark_verified(entries, user)
    actions.invalidate_pages(section.plan)
    return count


def _mark_verified(entries: list[Entry], user: User) -> int:
    today = clock.today()
    unverified = [entry for entry in entries if entry.checked_on != today]
    for entry in unverified:
        entry.checked_on = today
    if unverified:
        type(unverified[0])._default_manager.bulk_update(unverified, ["checked_on"])
        history.log_changes(unverified, user, EntryVerb.CHECKED)
    lifecycle_actions.renew_retention(contacts=_list_contacts(entries))
    return len(unverified)


def _list_contacts(entries: list[Entry]) -> list[Contact]:
    if not entries or not types.get_entry_type(entries[0]).has_contact:
        return []
    contact_ids = [entry.contact_id for entry in entries]  # type: ignore[attr-defined]  # its type has a contact
    return list(Contact.objects.filter(pk__in=[each for each in contact_ids if each]))


@transaction.atomic
def add_contacts_verified_milestone(*, plan: Plan, user: User) -> Milestone:
    """Add a "contacts verified" milestone, with the date of the last verification.

    Raises if the user does not manage the plan or a directory entry is unverified.
    """
    rules.check_manage(plan, user)
    day: date | None = queries.find_verification_date(plan)
    if day is None:
        raise NotAllowedError(_("Some directory rows have not been checked yet: start with those."))
    return actions.add_milestone(plan=plan, user=user, type=MilestoneType.CONTACTS, on=day)
