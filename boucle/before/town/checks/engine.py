"""When a town's records must be checked again."""

from datetime import date

from dateutil.relativedelta import relativedelta

from boucle.foundation.core import countries

TERM_YEARS = 6


def find_last_election(country: str, today: date) -> date:
    if (known := countries.find(country).councils_installed) is None:
        return date.min
    day = known.replace(year=today.year - (today.year - known.year) % TERM_YEARS)
    return day if day <= today else day - relativedelta(years=TERM_YEARS)


def compute_due_date(country: str, today: date) -> date:
    """Whatever was last confirmed before this day is due: it is over a year old, or older than the council."""
    return max(today - relativedelta(years=1), find_last_election(country, today))
