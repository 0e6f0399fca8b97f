"""Export an alert as CAP 1.2 (OASIS, 1 July 2010), and a territory's alerts as an Atom feed.

The feed follows OASIS "Example Practices: CAP Feeds Version 1.0" (2014): each entry links to a CAP file.
"""

import re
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
from boucle.during.crisis.geometry import areas
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core import formatting, restores
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Outline, Territory

CAP_CONTENT_TYPE = "application/cap+xml"
CAP_NAMESPACE = "urn:oasis:names:tc:emergency:cap:1.2"
INVALID_XML_CHARS = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
EPOCH = datetime.fromtimestamp(0, UTC)  # `updated` of an empty feed
MAX_GEOCODES = 150
METRES_PER_KM = 1000

Xml.register_namespace("cap", CAP_NAMESPACE)


def render_cap(alert: PublicAlert) -> bytes:
    assert alert.sent_at is not None
    texts = display.build_alert_texts(alert)
    root = Xml.Element("alert", xmlns=CAP_NAMESPACE)  # no prefix, so that naive parsers can read it
    _add_text(root, "identifier", str(alert.uid))
    _add_text(root, "sender", _get_sender())
    _add_time(root, "sent", alert.sent_at)
    _add_text(root, "status", alert.status)
    _add_text(root, "msgType", alert.type)
    _add_text(root, "scope", "Public")
    _add_text(root, "note", texts[0].exercise)  # the standard intends it for exercises
    _add_text(root, "references", " ".join(map(_format_reference, queries.list_predecessors(alert))))
    area = _build_area(alert)
    for text in texts:
        info = _build_info(alert, text, alert.sent_at)
        info.append(area)
        root.append(info)
    Xml.indent(root)
    return bytes(Xml.tostring(root, encoding="utf-8", xml_declaration=True))


def format_cap_time(value: datetime) -> str:
    """Format to the second with an offset. UTC is -00:00; Z is not allowed (section 3.3.2)."""
    offset = "-00:00" if not value.utcoffset() else value.strftime("%z")[:3] + ":" + value.strftime("%z")[3:]
    return value.strftime("%Y-%m-%dT%H:%M:%S") + offset


def _get_sender() -> str:
    return str(urlsplit(settings.ORIGIN).hostname)


def _add_text(parent: Xml.Element, name: str, text: str) -> None:
    if text:
        Xml.SubElement(parent, name).text = INVALID_XML_CHARS.sub("", text)


def _add_time(parent: Xml.Element, name: str, value: datetime) -> None:
    _add_text(parent, name, format_cap_time(timezone.localtime(value)))


def _format_reference(alert: PublicAlert) -> str:
    """Identify a CAP message. Sender and identifier contain no space or comma."""
    assert alert.sent_at is not None
    return f"{_get_sender()},{alert.uid},{format_cap_time(timezone.localtime(alert.sent_at))}"


def _build_info(alert: PublicAlert, text: display.AlertText, sent_at: datetime) -> Xml.Element:
    """Build the CAP `info` block. An exercise is marked in every text field, since some clients show only one."""
    prefix = f"{text.exercise}. " if text.exercise else ""
    info = Xml.Element("info")
    _add_text(info, "language", text.language)
    _add_text(info, "category", alert.category)
    _add_text(info, "event", prefix + text.event)
    for response in alert.responses:
        _add_text(info, "responseType", response)
    _add_text(info, "urgency", alert.urgency)
    _add_text(info, "severity", alert.severity)
    _add_text(info, "certainty", alert.certainty)
    _add_time(info, "effective", sent_at)
    _add_time(info, "onset", alert.begins_at)
    _add_time(info, "expires", alert.expires_at)
    _add_text(info, "senderName", text.speaker)
    _add_text(info, "headline", prefix + text.headline)
    _add_text(info, "description", prefix + (text.description or text.headline))
    _add_text(info, "instruction", "\n".join([*([text.exercise] if text.exercise else []), *text.steps]))
    _add_text(info, "web", text.address)
    return info


def _build_area(alert: PublicAlert) -> Xml.Element:
    area = Xml.Element("area")
    _add_text(area, "areaDesc", display.format_area(alert))
    if alert.circle:
        _add_text(area, "circle", alert.circle)
    elif alert.polygon:
        for ring in areas.split_rings(alert.polygon):
            _add_text(area, "polygon", ring)
    else:
        _add_communes(area, alert)
    return area


def _add_communes(area: Xml.Element, alert: PublicAlert) -> None:
    territory = alert.room.situation.territory
    communes = list(alert.communes.all())
    covered = communes or list(territories_queries.list_communes(territory))
    own_outline = {} if communes else Outline.objects.in_bulk([territory.pk])
    outlines = own_outline or Outline.objects.in_bulk([commune.pk for commune in covered])
    for polygon in areas.format_polygons([outline.geometry for outline in outlines.values()]):
        _add_text(area, "polygon", polygon)
    for commune in covered:
        if not own_outline and _is_point_only(commune, outlines):
            _add_text(area, "circle", _format_commune_circle(commune))
    coded = [each for each in covered if each.national.geocode]
    for commune in coded if len(coded) <= MAX_GEOCODES else ():
        geocode = Xml.SubElement(area, "geocode")
        _add_text(geocode, "valueName", commune.national.geocode)
        _add_text(geocode, "value", commune.code.removeprefix("BE-"))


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
        "expires": format_cap_time(timezone.localtime(alert.expires_at)),
        "areaDesc": display.format_area(alert),
    }
    for name, value in cap_fields.items():
        _add_text(entry, f"{{{CAP_NAMESPACE}}}{name}", value)
