"""Suggest tasks and prefill an alert for a zone, such as a closed road or a flooded area."""

from datetime import datetime, timedelta
from typing import Any
from uuid import uuid5

from django.utils.translation import gettext as _

from boucle.before.dominos.models import Service
from boucle.before.town.enums import NEVER_OPEN_STAKES
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.maps.impact import Impact
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.tasks.actions import TaskDraft
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import Level

TASK_DELAY = timedelta(hours=1)
MIN_TASK_DELAY = timedelta(minutes=15)
ALERT_STEPS = {
    ZoneKind.ROAD: ["avoid"],
    ZoneKind.FLOOD: ["upstairs", "car"],
    ZoneKind.EVACUATED: ["leave"],
    ZoneKind.CONFINED: ["inside"],
    ZoneKind.READY: ["ready"],
}


@site_language()
def get_loggable_name(service: Service) -> str:
    """Return the name to use for a service in the log and in tasks.

    A service that must be private may be somebody's home, so only its kind and id are given.
    """
    return f"{service.get_kind_display()} ({service.pk})" if service.must_be_private else service.name


@site_language()
def list_task_drafts(impact: Impact, role: str) -> list[TaskDraft]:
    """Return the tasks suggested for a zone.

    One task secures the zone, and one checks each sensitive site in it. One more is added for each vital service that
    is expected to fail.
    """
    zone = impact.zone
    now = clock.now()

    def build(key: str, title: str, place: str = "", point: Any = None, due_at: datetime | None = None) -> TaskDraft:
        return TaskDraft(
            title=fit(Task, "title", title),
            role=role,
            due_at=due_at or now + TASK_DELAY,
            detail=zone.title,
            place=fit(Task, "place", place),
            point=point if point and point[0] is not None else None,
            form_key=uuid5(zone.uid, key),
        )

    centre = shapes.find_centre(impact.shape) if impact.shape else None
    drafts = [build("zone", _("Secure and check on site: %(name)s") % {"name": zone.title}, point=centre)]
    for site in impact.sites.inside:
        if site.variety in NEVER_OPEN_STAKES:
            name = f"{site.get_variety_display()} ({site.pk})"
            place = ""
            point = None
        else:
            name = site.name
            place = site.address
            point = (site.lat, site.lon)
        drafts.append(build(f"site {site.pk}", _("Warn and check: %(name)s") % {"name": name}, place, point))
    vital = [each for each in impact.cascade.failures if each.service.is_vital and each.service.pk != zone.service_id]
    for failure in vital:
        service = failure.service
        title = _("Keep running or replace: %(name)s") % {"name": get_loggable_name(service)}
        point = None if service.must_be_private else (service.lat, service.lon)
        drafts.append(build(f"service {service.pk}", title, "", point, max(failure.at, now + MIN_TASK_DELAY)))
    return drafts


def build_alert_initial(impact: Impact) -> dict[str, Any]:
    """Return the alert form's fields for the zone. A service's name is left out, since it may be a sensitive site."""
    zone = impact.zone
    if zone.kind == ZoneKind.OUTAGE:
        return {"communes": [place.code for place in impact.communes if place.level == Level.COMMUNE]}
    return {
        # An order's default headline names the crisis's hazard, which its title does not.
        **({"kind": zone.kind} if zone.is_order else {"event": zone.kind, "headline": zone.title}),
        "ready": ALERT_STEPS[ZoneKind(zone.kind)],
        "communes": [],
        "polygon": shapes.format_alert_polygon(impact.shape) if zone.is_drawn else "",
        "stretches": [] if zone.is_drawn else zone.list_stretches(),
    }
