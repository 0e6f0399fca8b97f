"""The wording of a schedule's times, of reserves and of losses."""

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.dominos.enums import Kind
from boucle.before.dominos.models import Measure
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import get_language_code

NBSP = "\u00a0"
HOUR = 60
DAY = 24 * 60
MAX_SHOWN_AS_MINUTES = 120


def format_clock(minute: int) -> str:
    """Format a schedule's minute as a time of day: `18 h 30` or `2 h le lendemain` in French, `18:30` in English."""
    day, rest = divmod(minute, DAY)
    hour, left = divmod(rest, HOUR)
    if get_language_code() == "fr":
        clock = f"{hour}{NBSP}h" + (f"{NBSP}{left:02}" if left else "")
    else:
        clock = f"{hour}:{left:02}"
    if day == 0:
        return clock
    if day == 1:
        return _("%(hour)s the day after") % {"hour": clock}
    return _("%(hour)s on day %(number)s") % {"hour": clock, "number": day + 1}


def format_start(minute: int) -> str:
    return _("from %(hour)s") % {"hour": format_clock(minute)} if minute else ""


def format_availability(measure: Measure) -> str:
    hours = dict.fromkeys(format_start(part.start) for part in measure.parts.all())
    return ", ".join(filter(None, (measure.delay, *hours)))


def format_autonomy(low: int, likely: int, high: int) -> str:
    if not high:
        return _("no reserve")
    if low == likely == high:
        return formatting.format_duration(likely)
    if high <= MAX_SHOWN_AS_MINUTES:
        return f"{likely}{NBSP}min ({low}–{high})"
    if not any(time % HOUR for time in (low, likely, high)):
        return f"{likely // HOUR}{NBSP}h ({low // HOUR}–{high // HOUR})"
    return (
        f"{formatting.format_duration(likely)} ({formatting.format_duration(low)}–{formatting.format_duration(high)})"
    )


def list_kinds(country: str) -> list[tuple[str, str]]:
    """Return the choices of a service's type, under the names used in the country."""
    local = {
        "FR": {Kind.CARE_HOME: pgettext("France", "care home"), Kind.MAST: pgettext("France", "telephone mast")},
        "BE": {
            Kind.CARE_HOME: pgettext("Belgium", "care home"),
            Kind.MAST: pgettext("Belgium", "telephone mast"),
            Kind.SUBSTATION: pgettext("Belgium", "substation"),
        },
    }.get(country, {})
    return [(kind.value, local.get(kind, str(kind.label))) for kind in Kind]


def get_loss_label(kind: str) -> str:
    return {
        Kind.MAST: pgettext("lost", "the telephone"),
        Kind.EXCHANGE: pgettext("lost", "the telephone"),
        Kind.PUMP: pgettext("lost", "water"),
        Kind.RESERVOIR: pgettext("lost", "water"),
        Kind.TREATMENT: pgettext("lost", "water"),
        Kind.GAS: pgettext("lost", "gas"),
        Kind.HEAT: pgettext("lost", "heating"),
        Kind.LIFT: pgettext("lost", "their lift"),
        Kind.SCHOOL: pgettext("lost", "their school"),
        Kind.SHOP: pgettext("lost", "their food shop"),
        Kind.PHARMACY: pgettext("lost", "their pharmacy"),
        Kind.FUEL: pgettext("lost", "fuel"),
        Kind.DEVICES: pgettext("lost", "the device that they depend on"),
        Kind.CARE_HOME: pgettext("lost", "what their care home needs"),
        Kind.HOSPITAL: pgettext("lost", "what their hospital needs"),
    }.get(Kind(kind), "")
