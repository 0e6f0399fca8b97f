"""Store the levels of Météo-France (weather), Vigicrues (floods) and Ecowatt (power grid) as external alerts.

These services publish current levels rather than messages. An alert lasts while its river section, period or weather
phenomenon keeps the same level.
"""

from collections.abc import Callable, Collection, Sequence
from datetime import datetime
from functools import partial

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans.enums import Phenomenon, WarningLevel
from boucle.during.crisis.enums import CapMessageType, CapStatus, SourceType
from boucle.during.crisis.models import ExternalAlert, Source
from boucle.during.crisis.sources import footprints, presets
from boucle.during.crisis.sources.actions import external_alerts
from boucle.during.crisis.sources.engine import areas, awareness, ecowatt, vigicrues, vigilance, warning_zones
from boucle.foundation.core import clock, ids
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import use_language
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory


def save_weather_levels(*, source: Source, bulletin: vigilance.Bulletin) -> str:
    """Save the warnings of the territory's départements. Return an error code if a colour is unknown, else ""."""
    codes = footprints.load_footprint(source.territory).codes
    departments = {each for each in warning_zones.DEPARTMENTS if f"FR-{each}" in codes}
    names = dict(Territory.objects.filter(code__in=[f"FR-{each}" for each in departments]).values_list("code", "name"))
    alerts = []
    for (department, phenomenon), periods in bulletin.periods.items():
        if department in departments and (remaining := [each for each in periods if each.ends_at > clock.now()]):
            alert = _build_weather_alert(phenomenon, remaining)
            alert.subject = f"{department} {phenomenon}"
            alert.sent_at = min(bulletin.issued_at, clock.now())
            alert.codes = [f"FR-{department}"]
            alert.area = names.get(f"FR-{department}", department)
            alerts.append(alert)
    unknown = departments - bulletin.complete
    # Where a colour is unknown, a warning that the map no longer gives is kept: it may still be in force.
    dropped = {*source.alerts.filter(is_over=False).values_list("subject", flat=True)} - {a.subject for a in alerts}
    _replace_alerts(source, alerts, unchanged={each for each in dropped if each.split()[0] in unknown})
    if unknown:
        return "partial"
    return "" if departments else "no position"


def _build_weather_alert(phenomenon: str, periods: Sequence[vigilance.Period]) -> ExternalAlert:
    """Build one alert for a phenomenon, at the level of its worst period."""
    texts = {each: _translate(partial(_describe_weather, phenomenon, each.level), each.begins_at) for each in periods}
    worst = max(periods, key=lambda each: each.level)
    return ExternalAlert(
        sender="Météo-France",
        severity=awareness.SEVERITIES[worst.level],
        expires_at=periods[-1].ends_at,
        phenomena=list(vigilance.PHENOMENA.get(phenomenon, ())),
        texts=texts[worst],
        periods=[
            {"severity": awareness.SEVERITIES[each.level], "expires_at": each.ends_at.isoformat(), "texts": texts[each]}
            for each in periods
        ],
    )


def _describe_weather(phenomenon: str, level: int) -> dict[str, str]:
    names = [str(Phenomenon(each).label) for each in vigilance.PHENOMENA.get(phenomenon, ())]
    if len(names) > 1:
        name = _("rain and flooding")
    elif names:
        name = names[0]
    else:
        name = _("dangerous weather")
    instructions = {
        awareness.YELLOW: _("Take care if your activities are exposed to the weather, and follow the forecast."),
        awareness.ORANGE: _("Dangerous conditions are expected. Stay informed and follow the authorities’ advice."),
        awareness.RED: _("Exceptionally dangerous conditions are expected. Obey the authorities’ instructions."),
    }
    return {
        "headline": _("Weather warning, %(level)s level: %(phenomenon)s")
        % {"level": WarningLevel(level).label, "phenomenon": name},
        "instruction": instructions[level],
        "sender": "Météo-France",
        "web": presets.PUBLIC_URLS[SourceType.WEATHER],
    }


def save_flood_levels(*, source: Source, bulletin: vigicrues.Bulletin) -> str:
    """Save the levels of the nearby river sections. Return an error code if a level is unknown, and otherwise ""."""
    shape = footprints.load_shape(source.territory)
    if shape is None:
        return "no position"
    issued_at = min(bulletin.issued_at or clock.now(), clock.now())
    near = bulletin.list_near(shape)
    alerts = [
        ExternalAlert(
            subject=section.code,
            sender="Vigicrues",
            severity=awareness.SEVERITIES[section.level],
            sent_at=issued_at,
            expires_at=issued_at + vigicrues.VALIDITY,
            is_open_ended=True,
            area=fit(ExternalAlert, "area", section.name),
            shape=areas.simplify_to_geojson(section.course.buffer(vigicrues.REACH_DEGREES)),
            phenomena=[Phenomenon.FLOOD],
            texts=_translate(partial(_describe_flood, section.level), issued_at),
        )
        # Sort so that the worst part of a section comes last and wins.
        for section in sorted(near, key=lambda each: each.level)
        if section.level > awareness.GREEN
    ]
    unknown = {section.code for section in near if not section.level}
    # Keep the alert of a section that is missing from the bulletin: its level is unknown, not green.
    unknown |= {*source.alerts.filter(is_over=False).values_list("subject", flat=True)} - {each.code for each in near}
    _replace_alerts(source, alerts, unchanged=unknown)
    Source.objects.filter(pk=source.pk).update(
        rivers=fit(Source, "rivers", ", ".join(sorted({each.name for each in near})))
    )
    return "partial" if unknown else ""


def save_grid_levels(*, source: Source, periods: Sequence[ecowatt.Period]) -> None:
    alerts = [
        ExternalAlert(
            subject=period.begins_at.isoformat(),
            sender="Ecowatt",
            severity=awareness.SEVERITIES[period.level],
            sent_at=clock.now(),
            expires_at=period.ends_at,
            area="France",
            phenomena=[Phenomenon.POWER],
            texts=_translate(partial(_describe_grid, period.level), period.begins_at),
        )
        for period in periods
        if period.level > awareness.GREEN and period.ends_at > clock.now()
    ]
    _replace_alerts(source, alerts, unchanged=())


def _describe_flood(level: int) -> dict[str, str]:
    descriptions = {
        awareness.YELLOW: _("Risk of flooding with local damage, or of a fast and dangerous rise in the water."),
        awareness.ORANGE: _(
            "Risk of major overflows that may affect daily life and the safety of people and property."
        ),
        awareness.RED: _("Risk of a major flood. Direct and widespread threat to the safety of people and property."),
    }
    return {
        "headline": _("Flood warning, %(level)s level") % {"level": WarningLevel(level).label},
        "description": descriptions[level],
        "sender": "© VIGICRUES",  # the attribution that its licence asks for
        "web": presets.PUBLIC_URLS[SourceType.FLOODS],
    }


def _describe_grid(level: int) -> dict[str, str]:
    orange = _("Ecowatt orange: the power grid is strained")
    red = _("Ecowatt red: power cuts are unavoidable unless consumption falls")
    return {
        "headline": red if level == awareness.RED else orange,
        "instruction": _("Reduce or postpone your use of electricity during these hours."),
        "sender": "Ecowatt (RTE)",
        "web": presets.PUBLIC_URLS[SourceType.ECOWATT],
    }


def _translate(describe: Callable[[], dict[str, str]], begins_at: datetime) -> list[dict[str, str]]:
    texts = []
    for language, _name in settings.LANGUAGES:
        with use_language(language):
            texts.append({"language": language, "begins_at": begins_at.isoformat(), **describe()})
    return texts


@transaction.atomic
def _replace_alerts(source: Source, alerts: Sequence[ExternalAlert], *, unchanged: Collection[str]) -> None:
    """Replace the source's alerts in force with `alerts`.

    Alerts are matched by `subject`: a river section's code, a period's start, or a département and a phenomenon.
    Stored alerts whose subject is in `unchanged` are left as they are.
    """
    now = clock.now()
    wanted = {alert.subject: alert for alert in alerts}
    has_changed = False
    for stored in source.alerts.filter(is_over=False).exclude(subject__in=unchanged).select_for_update():
        alert = wanted.get(stored.subject)
        if alert is not None and alert.severity == stored.severity:
            del wanted[stored.subject]
            if (alert.expires_at, alert.periods) == (stored.expires_at, stored.periods):
                continue
            stored.expires_at = alert.expires_at
            stored.periods = alert.periods
            stored.sent_at = alert.sent_at
        else:
            stored.is_over = True
            if alert is None:  # if there is a replacement, it is logged below instead
                external_alerts.log_alert(source, stored, now)
        stored.save(update_fields=["expires_at", "periods", "sent_at", "is_over"])
        has_changed = True
    for alert in wanted.values():
        alert.source = source
        alert.status = CapStatus.ACTUAL
        alert.type = CapMessageType.ALERT
        alert.identifier = str(ids.uuid7())
        alert.received_at = now
        alert.save()
        external_alerts.log_alert(source, alert, now)
    if has_changed or wanted:
        territories_actions.bump_revision(territory_id=source.territory_id)
