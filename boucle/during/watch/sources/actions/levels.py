"""Store the levels of Vigicrues (flood warnings) and Ecowatt (power grid warnings) as external alerts.

These services publish current levels rather than messages. An alert lasts while its river section or period keeps the
same level.
"""

from collections.abc import Callable, Collection, Sequence
from datetime import datetime
from functools import partial

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.before.plans.enums import Phenomenon, WarningLevel
from boucle.during.watch.enums import CapMessageType, CapStatus, SourceType
from boucle.during.watch.models import ExternalAlert, Source
from boucle.during.watch.sources import footprints, presets
from boucle.during.watch.sources.actions import external_alerts
from boucle.during.watch.sources.engine import areas, awareness, ecowatt, vigicrues
from boucle.foundation.core import clock, ids


def save_flood_levels(*, source: Source, bulletin: vigicrues.Bulletin) -> str:
    """Save the levels of the nearby river sections. Return an error code if a level is unknown, and otherwise ""."""
    shape = footprints.load_shape(source.territory)
    if shape is None:
        return "no position"
    issued_at, near = min(bulletin.issued_at or clock.now(), clock.now()), bulletin.list_near(shape)
    alerts = [
        ExternalAlert(
            subject=section.code,
            sender="Vigicrues",
            severity=awareness.SEVERITIES[section.level],
            sent_at=issued_at,
            expires_at=issued_at + vigicrues.VALIDITY,
            is_open_ended=True,
            area=section.name[:500],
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
    Source.objects.filter(pk=source.pk).update(rivers=", ".join(sorted({each.name for each in near}))[:500])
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
        with translation.override(language):
            texts.append({"language": language, "begins_at": begins_at.isoformat(), **describe()})
    return texts


@transaction.atomic
def _replace_alerts(source: Source, alerts: Sequence[ExternalAlert], *, unchanged: Collection[str]) -> None:
    """Replace the source's alerts in force with `alerts`.

    Alerts are matched by `subject`: a river section's code, or a period's start. Stored alerts whose subject is in
    `unchanged` are left as they are.
    """
    now, wanted = clock.now(), {alert.subject: alert for alert in alerts}
    has_changed = False
    for stored in source.alerts.filter(is_over=False).exclude(subject__in=unchanged).select_for_update():
        alert = wanted.get(stored.subject)
        if alert is not None and alert.severity == stored.severity:
            del wanted[stored.subject]
            if alert.expires_at == stored.expires_at:
                continue
            stored.expires_at = alert.expires_at
            stored.sent_at = alert.sent_at
        else:
            stored.is_over = True
            if alert is None:  # if there is a replacement, it is logged below instead
                external_alerts.log_alert(source, stored, now)
        stored.save(update_fields=["expires_at", "sent_at", "is_over"])
        has_changed = True
    for alert in wanted.values():
        alert.source, alert.status, alert.type = source, CapStatus.ACTUAL, CapMessageType.ALERT
        alert.identifier, alert.received_at = str(ids.uuid7()), now
        alert.save()
        external_alerts.log_alert(source, alert, now)
    if has_changed or wanted:
        external_alerts.invalidate_pages([source.territory_id])
