"""Factories for plans with a legal checklist."""

from datetime import date

from boucle.before.plans import actions
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import actions as law_actions
from boucle.before.plans.law import checklists
from boucle.before.plans.models import Milestone, Plan, Section
from tests.factories import plans

PGUI = date(2019, 7, 7)
PCS = (date(2005, 9, 16), date(2022, 6, 22), date(2022, 12, 10))


def plan_with_checklist(plan: Plan | None = None, code: str = "pgui", version: date = PGUI) -> Plan:
    row = plan or plans.plan()
    law_actions.adopt_checklist(plan=row, user=plans.manager(row), code=code, version=version)
    return row


def tagged(section: Section, *points: str, part: tuple[str, ...] = (), code: str = "pgui") -> Section:
    """A section that answers these points."""
    answered = {**dict.fromkeys(points, False), **dict.fromkeys(part, True)}
    law_actions.set_section_points(section=section, user=plans.manager(section.plan), code=code, points=answered)
    return section


def fact(plan: Plan, type_: MilestoneType, on: date, note: str = "") -> Milestone:
    return actions.add_milestone(plan=plan, user=plans.manager(plan), type=type_, on=on, note=note)


def stored(plan: Plan, code: str, version: date) -> None:
    """As an older installation may have left it: a list or a version that this one does not know."""
    actions.set_regime(plan=plan, user=plans.manager(plan), code=code, version=version)
    assert checklists.find_checklist(code, version) is None
