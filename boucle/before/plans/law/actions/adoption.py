"""Set which legal checklists a plan and its sections follow, and remove milestones."""

from collections.abc import Iterable, Mapping
from datetime import date

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.law.checklists import MAX_ECHO_LENGTH, find_checklist, get_checklist_error
from boucle.before.plans.models import Plan, Regime, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError


def _validate_checklist(code: str, version: date) -> None:
    if problem := get_checklist_error(code, version):
        raise NotAllowedError(problem)


def _validate_points(plan: Plan, code: str, points: Iterable[str]) -> None:
    chosen = plan.regimes.filter(code=code).first()
    if chosen is None:
        raise NotAllowedError(_("This checklist is not linked to the plan: select it first."))
    _validate_checklist(code, chosen.version)
    checklist = find_checklist(code, chosen.version)
    unknown = sorted(set(points) - checklist.codes) if checklist else []
    if unknown:
        message = _("The checklist %(code)s has no point “%(point)s”.")
        raise NotAllowedError(message % {"code": code.upper(), "point": unknown[0][:MAX_ECHO_LENGTH]})


@transaction.atomic
def adopt_checklist(*, plan: Plan, user: User, code: str, version: date) -> Regime:
    rules.check_manage(plan, user)
    _validate_checklist(code, version)
    return actions.set_regime(plan=plan, user=user, code=code, version=version)


@transaction.atomic
def drop_checklist(*, plan: Plan, user: User, code: str) -> None:
    """Remove a checklist from the plan. Sections keep their points, in case it is adopted again."""
    rules.check_manage(plan, user)
    plan.regimes.filter(code=code).delete()
    actions.invalidate_pages(plan)


@transaction.atomic
def set_section_points(*, section: Section, user: User, code: str, points: Mapping[str, bool]) -> None:
    """Set the points (legal requirements) of the checklist `code` that a section covers.

    `points` maps each point's code to True if the section covers it only in part. Points of other checklist versions
    are kept. Raises NotAllowedError for an unknown checklist or point.
    """
    rules.check_write(section, user)
    _validate_points(section.plan, code, points)
    chosen = section.plan.regimes.get(code=code)
    checklist = find_checklist(code, chosen.version)
    codes = checklist.codes if checklist else frozenset()
    others = {point.code: point.is_partial for point in section.points.filter(regime=code) if point.code not in codes}
    sections_actions.set_points(section=section, user=user, regime=code, codes={**others, **points})


@transaction.atomic
def remove_milestone(*, plan: Plan, user: User, number: int) -> None:
    rules.check_manage(plan, user)
    plan.milestones.filter(pk=number).delete()
    actions.invalidate_pages(plan)
