"""Show staff whom open items are about, and record it in the access logs."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from boucle.before.plans.activation.actions import activations
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.people.actions import access
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core.open_items import OpenItem, Person


def name_people(rows: list[RankedItem], reader: User) -> list[RankedItem]:
    """Return the rows with names and numbers. An observer calls nobody, so gets none."""
    records: defaultdict[str, list[Any]] = defaultdict(list)
    for row in rows:
        if row.item.person:
            records[row.group.kind].append(row.item.person.record)
    if not records or reader.is_observer:
        return rows
    for kind, read in records.items():
        ACCESS_LOGS[kind](read, reader)
    return [replace(row, person=row.item.person) for row in rows]


def read_person(item: OpenItem, reader: User) -> Person | None:
    if item.person:
        ACCESS_LOGS[item.key.partition(":")[0]]([item.person.record], reader)
    return item.person


def _log_cases(cases: list[Case], reader: User) -> None:
    for situation in {case.situation for case in cases}:
        own = [case for case in cases if case.situation_id == situation.pk]
        access.log_access(situation=situation, cases=own, user=reader)


ACCESS_LOGS: dict[str, Callable[[list[Any], User], None]] = {
    "party": _log_cases,
    "recipient": activations.log_reading,
    "welfare_call": register_actions.log_callees_read,
}
