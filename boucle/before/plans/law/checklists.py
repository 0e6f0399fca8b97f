"""Load the legal checklists of plans from `data/regimes`, and localise their texts and dates."""

from collections.abc import Mapping
from datetime import date
from functools import lru_cache
from pathlib import Path

import orjson
from django.utils.translation import gettext as _

from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import regimes
from boucle.before.plans.law.regimes import BilingualText, Checklist, LegalRegime, Version
from boucle.before.town.enums import Content, Discipline
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations.enums import Phase

REGIMES_DIR = Path(__file__).resolve().parents[1] / "data" / "regimes"
VOCABULARY = regimes.Vocabulary(MilestoneType.values, Phase.values, Discipline.values, Content.values)
MAX_ECHO_LENGTH = 30  # of user input quoted in an error message


@lru_cache
def load_regimes() -> Mapping[str, LegalRegime]:
    """Return the regimes (legal checklists with all their versions) by code, France first.

    Raises InvalidRegimeError if a file is invalid.
    """
    legal_lists = [
        regimes.load_regime(orjson.loads(path.read_bytes()), VOCABULARY) for path in sorted(REGIMES_DIR.glob("*.json"))
    ]
    legal_lists.sort(key=lambda regime: (regime.country != "FR", regime.country, regime.code))
    return {regime.code: regime for regime in legal_lists}


def find_checklist(code: str, since: date) -> Checklist | None:
    regime = load_regimes().get(code)
    version = regime.version(since) if regime else None
    return regime.build_checklist(version) if regime and version else None


def find_newer_version(regime: LegalRegime, since: date) -> Version | None:
    current = regime.find_version_in_force(clock.today())
    return current if current is not None and current.since > since else None


def get_checklist_error(code: str, since: date) -> str:
    regime = load_regimes().get(code)
    if regime is None:
        codes = ", ".join(each.upper() for each in load_regimes())
        message = _("Unknown legal checklist “%(code)s”. Available checklists: %(known)s.")
        return message % {"code": code[:MAX_ECHO_LENGTH], "known": codes}
    if regime.version(since) is None:
        message = _("The checklist %(code)s has no version of %(day)s. Its versions: %(known)s.")
        codes = ", ".join(formatting.format_date(version.since) for version in regime.versions)
        return message % {"code": code.upper(), "day": formatting.format_date(since), "known": codes}
    return ""


def localize(words: BilingualText) -> str:
    return words.in_language(get_language_code())


def parse_iso_date(value: str) -> date | None:
    try:
        return date.fromisoformat(value)
    except ValueError:
        return None
