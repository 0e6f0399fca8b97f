"""The regimes of data/regimes.toml, and the arithmetic of deadlines."""

import re
import tomllib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cache
from pathlib import Path

from dateutil.easter import easter
from dateutil.relativedelta import relativedelta

from boucle.foundation.core import text

SATURDAY = 5
BELGIAN_HOLIDAYS = ((1, 1), (5, 1), (7, 21), (8, 15), (11, 1), (11, 11), (12, 25))  # month, day
HOLIDAYS_AFTER_EASTER = (1, 39, 50)  # Easter Monday, Ascension, Whit Monday
NUMBER_WORDS = {"un": 1, "une": 1, "deux": 2, "trois": 3, "six": 6, "huit": 8, "quinze": 15}
NUMBER_WORDS |= {"one": 1, "two": 2, "three": 3}
DELAY_UNITS = {
    "h|heures?|hours?": relativedelta(hours=1),
    "j|jours?|days?": relativedelta(days=1),
    "semaines?|weeks?": relativedelta(weeks=1),
    "mois|months?": relativedelta(months=1),
}


@dataclass(frozen=True)
class Rule:
    key: str
    title: Mapping[str, str]  # by language
    origin: str
    count: int
    unit: str
    source: str
    checked_on: date
    from_end: Sequence[str] = ()  # the phenomena whose delay runs from their end
    is_confirmed: bool = True

    def compute_last_day(self, origin: date) -> date:
        return UNITS[self.unit](origin, self.count)


@dataclass(frozen=True)
class Regime:
    """The defaults describe a place whose law Boucle does not know."""

    rules: Sequence[Rule] = ()
    covered: Sequence[str] = ()
    excluded: Sequence[str] = ()
    needs_one_year: bool = False  # a request's period must lie within a calendar year
    status: Mapping[str, str] = field(default_factory=dict)
    channel: Mapping[str, str] = field(default_factory=dict)


@cache
def load_regimes() -> dict[str, Regime]:
    source = (Path(__file__).parent / "data" / "regimes.toml").read_text(encoding="utf-8")
    regimes = {}
    for code, values in tomllib.loads(source).items():
        rules = [Rule(key, **rule) for key, rule in values.pop("deadlines").items()]
        regimes[code] = Regime(rules, **values)
    return regimes


def parse_delay(written: str) -> relativedelta | None:
    """Read the delay of a plan's step, such as "Sous une semaine". Return None if it names no duration."""
    numbers = "|".join(NUMBER_WORDS)
    for words, unit in DELAY_UNITS.items():
        if found := re.search(rf"\b(\d{{1,3}}|{numbers})\s*(?:{words})\b", text.fold(written)):
            return unit * int(NUMBER_WORDS.get(found[1], found[1]))
    return None


def _add_belgian_working_days(day: date, count: int) -> date:
    while count:
        day += timedelta(days=1)
        if day.weekday() < SATURDAY and not _is_belgian_holiday(day):
            count -= 1
    return day


def _is_belgian_holiday(day: date) -> bool:
    return (day.month, day.day) in BELGIAN_HOLIDAYS or (day - easter(day.year)).days in HOLIDAYS_AFTER_EASTER


UNITS: dict[str, Callable[[date, int], date]] = {
    "days": lambda day, count: day + timedelta(days=count),
    "months": lambda day, count: day + relativedelta(months=count),
    "month_ends": lambda day, count: day + relativedelta(months=count, day=31),
    "belgian_working_days": _add_belgian_working_days,
}
