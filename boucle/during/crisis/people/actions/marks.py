"""Record a team's mark on a door, and on its household and the emergencies at its address."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from django.db import transaction

from boucle.during.cases import engine
from boucle.during.cases.actions import reports
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.doors import Door


@transaction.atomic
def mark_door(*, door: Door, report: Report, seen: Mapping[int, datetime | None], household_id: int = 0) -> None:
    """`seen` has, by case id, the date of the status that the team's page showed for each other case of the door.

    A mark never ends a rescue or a search, nor an emergency that the page did not show: staff see both.
    `household_id` is the household that the page named on this door. No other named person gets the mark.
    """
    marked = [each for each in door.unnamed if Row(each).is_open]
    is_second_alarm = bool(marked) and report.status in engine.GRAVE
    if (household := _find_household(door, household_id)) and not is_second_alarm:
        marked.append(household)
    for case in marked:
        _record(case, replace(report, seen_at=seen.get(case.pk)))
    if not marked:
        _record(door.row.case, report)
    elif report.status not in engine.GRAVE:  # or one emergency would be two
        _record(door.row.case, replace(report, note="", details=""))
    for case in (row.case for row in door.emergencies):
        is_unseen = case in door.residents and case not in marked and seen.get(case.pk) != case.status_at
        if is_unseen and report.status in engine.OUT:
            reports.record(case=case, report=Report(source=report.source, status=report.status, team=report.team))


def _record(case: Case, report: Report) -> None:
    """An empty house does not say where somebody is. `reports.record` still lets a team correct its own mark."""
    is_sought = case.status in (CaseStatus.HELP, CaseStatus.MISSING)
    reports.record(case=case, report=replace(report, seen_at=None) if is_sought else report)


def _find_household(door: Door, household_id: int) -> Case | None:
    """A mark says nothing of a household that is known to be elsewhere, but a team may correct its own."""
    for case in door.people:
        if case.pk == household_id and (Row(case).is_open or case.source == StatusSource.DOOR):
            return case
    return None
