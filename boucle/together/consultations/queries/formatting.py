"""Localized number formatting for results."""

from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

MIN_SHOWN_SHARE = 0.001


def format_integer(number: float) -> str:
    return number_format(round(number), 0, use_l10n=True, force_grouping=True)


def format_integers(**numbers: float) -> dict[str, str]:
    """Format each number, as parameters for a translated message."""
    return {name: format_integer(number) for name, number in numbers.items()}


def format_decimal(number: float, places: int = 2) -> str:
    return number_format(number, places, use_l10n=True)


def format_percentage(share: float) -> str:
    return _("%(number)s%%") % {"number": format_integer(100 * share)}


def format_small_percentage(share: float) -> str:
    if share < MIN_SHOWN_SHARE:
        return _("less than %(number)s%%") % {"number": format_decimal(100 * MIN_SHOWN_SHARE, 1)}
    return _("%(number)s%%") % {"number": format_decimal(100 * share, 1)}


def join_names(names: list[str]) -> str:
    if len(names) < 2:
        return "".join(names)
    return _("%(first)s and %(last)s") % {"first": ", ".join(names[:-1]), "last": names[-1]}


def format_people_count(count: int) -> str:
    return ngettext("%(count)s person", "%(count)s people", count) % {"count": format_integer(count)}
