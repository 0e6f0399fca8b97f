"""Show staff whom open items are about, and record it in the access logs."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from boucle.before.plans.activation.actions import activations
from boucle.before.plans.models import Recipient
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.people.actions import access
from boucle.during.mutual_aid.models import Callee
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core.open_items import OpenItem, Person
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact


def name_people(rows: list[RankedItem], reader: User) -> list[RankedItem]:
    """Return the rows with names and numbers. An observer calls nobody, so gets none."""
    people = [row.item.person for row in rows if row.item.person]
    if not people or reader.is_observer:
        return rows
    _log_reading(people, reader)
    return [replace(row, person=row.item.person) for row in rows]


def read_person(item: OpenItem, reader: User) -> Person | None:
    if item.person:
        _log_reading([item.person], reader)
    return item.person


def _log_reading(people: list[Person], reader: User) -> None:
    for model, log in ACCESS_LOGS.items():
        if records := [each.record for each in people if isinstance(each.record, model)]:
            log(records, reader)


def _log_cases(cases: list[Case], reader: User) -> None:
    for situation in {case.situation for case in cases}:
        own = [case for case in cases if case.situation_id == situation.pk]
        access.log_access(situation=situation, cases=own, user=reader)


def _log_contacts(contacts: list[Contact], reader: User) -> None:
    lifecycle_actions.log_contact_access(contacts=contacts, reader=reader)


ACCESS_LOGS: dict[type, Callable[[list[Any], User], None]] = {
    Case: _log_cases,
    Contact: _log_contacts,
    Recipient: activations.log_reading,
    Callee: register_actions.log_callees_read,
}
