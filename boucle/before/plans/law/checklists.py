"""Load the legal checklists from `data/regimes`, and set which ones a plan and its sections follow."""

from collections.abc import Iterable, Mapping
from datetime import date
from functools import lru_cache
from pathlib import Path

import orjson
from django.db import transaction
from django.utils import formats, translation
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.enums import Content, Discipline, MilestoneType
from boucle.before.plans.law import regimes
from boucle.before.plans.law.regimes import BilingualText, Checklist, LegalRegime, Version
from boucle.before.plans.models import Plan, Regime, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Phase

REGIMES_DIR = Path(__file__).resolve().parents[1] / "data" / "regimes"
VOCABULARY = regimes.Vocabulary(MilestoneType.values, Phase.values, Discipline.values, Content.values)
MAX_ECHO_LENGTH = 30  # of user input quoted in an error message


@lru_cache
def load_regimes() -> Mapping[str, LegalRegime]:
    """Return regimes by code, France first. Raises InvalidRegimeError, which locates the mistake."""
    legal_lists = [
        regimes.load_regime(orjson.loads(path.read_bytes()), VOCABULARY) for path in sorted(REGIMES_DIR.glob("*.json"))
    ]
    legal_lists.sort(key=lambda regime: (regime.country != "FR", regime.country, regime.code))
    return {regime.code: regime for regime in legal_lists}


def _find_regime(code: str) -> LegalRegime | None:
    return load_regimes().get(code)


def find_checklist(code: str, since: date) -> Checklist | None:
    """Return the checklist of the version starting on `since`, or None if the regime or version is unknown."""
    regime = _find_regime(code)
    version = regime.version(since) if regime else None
    return regime.at(version) if regime and version else None


def find_newer_version(regime: LegalRegime, since: date) -> Version | None:
    """Return the version in force today if it is newer than `since`."""
    current = regime.find_version_in_force(clock.today())
    return current if current is not None and current.since > since else None


def get_checklist_error(code: str, since: date) -> str:
    """Return a message explaining why the checklist does not exist, or "" if it does."""
    regime = _find_regime(code)
    if regime is None:
        codes = ", ".join(each.upper() for each in load_regimes())
        message = _("No legal list is called “%(code)s” here. Those known: %(known)s.")
        return message % {"code": code[:MAX_ECHO_LENGTH], "known": codes}
    if regime.version(since) is None:
        message = _("The list %(code)s has no version of %(day)s. Its versions: %(known)s.")
        codes = ", ".join(format_date(version.since) for version in regime.versions)
        return message % {"code": code.upper(), "day": format_date(since), "known": codes}
    return ""


def format_date(value: date) -> str:
    return formats.date_format(value, "DATE_FORMAT")


def localize(words: BilingualText) -> str:
    return words.in_language(translation.get_language() or "fr")


def parse_iso_date(value: str) -> date | None:
    try:
        return date.fromisoformat(value)
    except ValueError:
        return None


def _validate_checklist(code: str, version: date) -> None:
    """Raise for an unknown checklist, listing the known codes or versions."""
    if problem := get_checklist_error(code, version):
        raise NotAllowedError(problem)


def _validate_points(plan: Plan, code: str, points: Iterable[str]) -> None:
    """Raise if the plan does not follow the checklist, or a point is not in it."""
    chosen = plan.regimes.filter(code=code).first()
    if chosen is None:
        raise NotAllowedError(_("This plan does not answer to this list: choose it first."))
    _validate_checklist(code, chosen.version)
    checklist = find_checklist(code, chosen.version)
    unknown = sorted(set(points) - checklist.codes) if checklist else []
    if unknown:
        message = _("The list %(code)s has no point “%(point)s”.")
        raise NotAllowedError(message % {"code": code.upper(), "point": unknown[0][:MAX_ECHO_LENGTH]})


@transaction.atomic
def adopt_checklist(*, plan: Plan, user: User, code: str, version: date) -> Regime:
    """Make the plan follow a version of a checklist. Raises if it is unknown."""
    rules.check_manage(plan, user)
    _validate_checklist(code, version)
    return actions.set_regime(plan=plan, user=user, code=code, version=version)


@transaction.atomic
def drop_checklist(*, plan: Plan, user: User, code: str) -> None:
    """Stop following a checklist. Section tags are retained, in case it is adopted again."""
    rules.check_manage(plan, user)
    plan.regimes.filter(code=code).delete()
    actions.invalidate_pages(plan)


@transaction.atomic
def tag_section(*, section: Section, user: User, code: str, points: Mapping[str, bool]) -> None:
    """Set the points that a section covers, as {code: is partial}. Tags for other versions are left alone.

    Raises for an unknown checklist or point.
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
    """Delete a milestone recorded by mistake; a no-op if it is already gone."""
    rules.check_manage(plan, user)
    plan.milestones.filter(pk=number).delete()
    actions.invalidate_pages(plan)
