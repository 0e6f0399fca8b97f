"""Permission checks on entries, and queries that log each access to personal data."""

from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.entries import queries
from boucle.before.plans.models import Plan, Section
from boucle.before.town.models import Entry
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import ForbiddenError


def can_read_section(section: Section, user: accounts_queries.AnyUser) -> bool:
    return _is_public(section) or rules.can_read_drafts(section.plan, user)


def _is_public(section: Section) -> bool:
    return section.plan.is_public and section.contribution.state == State.PUBLISHED


def can_export(plan: Plan, user: accounts_queries.AnyUser) -> bool:
    is_exporter = accounts_rules.can(user, Right.EXPORT, territory_id=plan.territory_id, theme_id=None)
    return is_exporter and rules.is_staff(plan, user)


def check_export(plan: Plan, user: accounts_queries.AnyUser) -> None:
    if not can_export(plan, user):
        raise ForbiddenError(_("You need export permission to download the directory or resources."))


@transaction.atomic
def access_entries(*, section: Section, reader: accounts_queries.AnyUser) -> queries.EntryList | None:
    """Return the section's entries that the reader may see, or None for a text-only section.

    Crisis staff see every entry with its contact, and this access is logged. Partners see what the plan shares, and
    others only the public entries of a published section.
    """
    is_staff = rules.is_staff(section.plan, reader)
    is_partner = not is_staff and rules.is_partner(section.plan, reader)
    entry_list = queries.list_entries(section, is_staff=is_staff, is_partner=is_partner)
    if entry_list is None or not (is_staff or is_partner or _is_public(section)):
        return queries.EntryList(entry_list.type, [], False) if entry_list else None
    if isinstance(reader, User):
        lifecycle_actions.log_contact_access(
            contacts={row.contact for row in entry_list.rows if row.contact}, reader=reader
        )
    return entry_list


@transaction.atomic
def export_entries(*, model: type[Entry], plan: Plan, reader: User) -> list[tuple[Section, Any]]:
    """Return all of the plan's directory or resource entries for export, and log access to each contact."""
    check_export(plan, reader)
    rows: list[tuple[Section, Any]] = queries.list_all_entries(model, plan)
    contacts = {entry.contact for _section, entry in rows if entry.contact}
    lifecycle_actions.log_contact_access(contacts=contacts, reader=reader)
    return rows
