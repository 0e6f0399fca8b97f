"""Export an alert as CAP 1.2, and a territory's alerts as an Atom feed.

The feed follows OASIS "Example Practices: CAP Feeds Version 1.0" (2014): each entry links to a CAP file.
"""

from collections.abc import Sequence
from datetime import UTC, datetime
from urllib.parse import urlsplit
from uuid import NAMESPACE_URL, uuid5
from xml.etree import ElementTree as Xml

from django.conf import settings
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import atom
from boucle.during.crisis.alerts import display, queries
from boucle.during.crisis.alerts.engine import cap_xml
from boucle.during.crisis.enums import CapStatus
from boucle.during.crisis.maps.engine import areas
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core import formatting, restores
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Outline, Territory

CAP_CONTENT_TYPE = "application/cap+xml"
EPOCH = datetime.fromtimestamp(0, UTC)  # `updated` of an empty feed
GEOCODE_NAMES = {"FR": "INSEE", "BE": "NIS"}  # official commune code lists
MAX_GEOCODES = 150
METRES_PER_KM = 1000

Xml.register_namespace("cap", cap_xml.NAMESPACE)


def render_cap(alert: PublicAlert) -> bytes:
    territory = alert.room.situation.territory
    alert_texts = display.build_alert_texts(alert)
    return cap_xml.serialize_cap(
        cap_xml.CapAlert(
            sent=_build_reference(alert),
            status=alert.status,
            type=alert.type,
            category=alert.category,
            urgency=alert.urgency,
            severity=alert.severity,
            certainty=alert.certainty,
            begins_at=timezone.localtime(alert.begins_at),
            expires_at=timezone.localtime(alert.expires_at),
            sender_name=territory.name,
            web=alert_texts[0].address,
            infos=[_build_info(alert_text) for alert_text in alert_texts],
            area=_build_area(alert),
            responses=alert.responses,
            references=[_build_reference(earlier) for earlier in queries.list_predecessors(alert)],
            note="" if alert.status == CapStatus.ACTUAL else alert_texts[0].exercise,
        )
    )


def _build_reference(alert: PublicAlert) -> cap_xml.Reference:
    assert alert.sent_at is not None
    return cap_xml.Reference(str(urlsplit(settings.ORIGIN).hostname), str(alert.uid), timezone.localtime(alert.sent_at))


def _build_info(alert_text: display.AlertText) -> cap_xml.Info:
    """Build the CAP `info` block. An exercise is marked in every text field, since some clients show only one."""
    prefix = f"{alert_text.exercise}. " if alert_text.exercise else ""
    return cap_xml.Info(
        language=alert_text.language,
        event=prefix + alert_text.event,
        headline=prefix + alert_text.headline,
        description=prefix + (alert_text.description or alert_text.headline),
        instruction="\n".join([*([alert_text.exercise] if alert_text.exercise else []), *alert_text.steps]),
    )


def _build_area(alert: PublicAlert) -> cap_xml.Area:
    description = display.format_area(alert)
    if alert.circle:
        return cap_xml.Area(description, circles=[alert.circle])
    if alert.polygon:
        return cap_xml.Area(description, polygons=areas.split_rings(alert.polygon))
    territory = alert.room.situation.territory
    communes = list(alert.communes.all())
    covered = communes or list(territories_queries.list_communes(territory))
    codes = [
        (GEOCODE_NAMES[each.country], each.code.removeprefix("BE-"))
        for each in covered
        if each.country in GEOCODE_NAMES
    ]
    own_outline = {} if communes else Outline.objects.in_bulk([territory.pk])
    outlines = own_outline or Outline.objects.in_bulk([commune.pk for commune in covered])
    return cap_xml.Area(
        description,
        polygons=areas.format_polygons([outline.geometry for outline in outlines.values()]),
        circles=[]
        if own_outline
        else [_format_commune_circle(commune) for commune in covered if _is_point_only(commune, outlines)],
        codes=codes if len(codes) <= MAX_GEOCODES else (),
    )


def _is_point_only(commune: Territory, outlines: dict[int, Outline]) -> bool:
    return commune.pk not in outlines and commune.lat is not None


def _format_commune_circle(commune: Territory) -> str:
    return str(
        areas.Circle(commune.lat or 0, commune.lon or 0, round((commune.radius or METRES_PER_KM) / METRES_PER_KM, 1))
    )


def render_feed(territory: Territory, alerts: Sequence[PublicAlert], *, title: str, language: str) -> bytes:
    origin = settings.ORIGIN.rstrip("/")
    url = origin + reverse("crisis:alerts_feed", args=[territory.slug])
    page = origin + reverse("crisis:public_alerts", args=[territory.slug])
    sent = [alert.sent_at for alert in alerts if alert.sent_at]
    root = Xml.Element(f"{{{atom.ATOM_NS}}}feed", {atom.XML_LANG: language})
    atom.add_element(root, "id", uuid5(NAMESPACE_URL, url).urn)
    atom.add_element(root, "title", title)
    if restored_to := restores.get_restored_to():
        warning = _("After a breakdown, this site may lack the alerts and requests made since %(since)s.")
        atom.add_element(root, "subtitle", warning % {"since": formatting.format_long_datetime(restored_to)})
    atom.add_element(root, "updated", atom.format_atom_date(max(sent, default=EPOCH)))
    atom.add_element(root, "link", rel="self", type="application/atom+xml", href=url)
    atom.add_element(root, "link", rel="alternate", type="text/html", href=page)
    atom.add_element(atom.add_element(root, "author"), "name", territory.name)
    for alert in alerts:
        _add_feed_entry(root, alert, origin + reverse("crisis:cap", args=[alert.uid]))
    return bytes(Xml.tostring(root, encoding="utf-8", xml_declaration=True))


def _add_feed_entry(root: Xml.Element, alert: PublicAlert, url: str) -> None:
    assert alert.sent_at is not None
    first = display.build_alert_texts(alert)[0]
    communes = display.format_communes(alert)
    entry = atom.add_element(root, "entry")
    atom.add_element(entry, "id", alert.uid.urn)
    atom.add_element(entry, "title", first.headline if communes in first.headline else f"{first.headline} ({communes})")
    atom.add_element(entry, "published", atom.format_atom_date(alert.sent_at))
    atom.add_element(entry, "updated", atom.format_atom_date(alert.sent_at))
    atom.add_element(entry, "link", rel="alternate", type=CAP_CONTENT_TYPE, href=url)
    atom.add_element(entry, "summary", "\n".join(first.steps) or first.headline)
    cap_fields = {
        "status": alert.status,
        "msgType": alert.type,
        "event": first.event,
        "urgency": alert.urgency,
        "severity": alert.severity,
        "certainty": alert.certainty,
        "expires": cap_xml.format_cap_time(timezone.localtime(alert.expires_at)),
        "areaDesc": display.format_area(alert),
    }
    for name, value in cap_fields.items():
        cap_xml.add_text_element(entry, f"{{{cap_xml.NAMESPACE}}}{name}", value)
