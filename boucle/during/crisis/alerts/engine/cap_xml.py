"""Serialize alerts as Common Alerting Protocol 1.2 (OASIS, 1 July 2010)."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from xml.etree import ElementTree as Xml

NAMESPACE = "urn:oasis:names:tc:emergency:cap:1.2"
INVALID_XML_CHARS = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


@dataclass(frozen=True)
class Reference:
    """Identifies a CAP message. Sender and identifier contain no space or comma."""

    sender: str
    identifier: str
    at: datetime

    def __str__(self) -> str:
        return f"{self.sender},{self.identifier},{format_cap_time(self.at)}"


@dataclass(frozen=True)
class Area:
    description: str
    polygons: Sequence[str] = ()
    circles: Sequence[str] = ()
    codes: Sequence[tuple[str, str]] = ()  # (official list's name, code)


@dataclass(frozen=True)
class Info:
    language: str
    event: str
    headline: str
    description: str
    instruction: str


@dataclass(frozen=True)
class CapAlert:
    sent: Reference
    status: str
    type: str
    category: str
    urgency: str
    severity: str
    certainty: str
    begins_at: datetime
    expires_at: datetime
    sender_name: str
    web: str
    infos: Sequence[Info]
    area: Area
    responses: Sequence[str] = ()
    references: Sequence[Reference] = field(default_factory=tuple)
    note: str = ""  # the standard intends it for exercises


def serialize_cap(alert: CapAlert) -> bytes:
    root = Xml.Element("alert", xmlns=NAMESPACE)  # no prefix, so that naive parsers can read it
    add_text_element(root, "identifier", alert.sent.identifier)
    add_text_element(root, "sender", alert.sent.sender)
    add_text_element(root, "sent", format_cap_time(alert.sent.at))
    add_text_element(root, "status", alert.status)
    add_text_element(root, "msgType", alert.type)
    add_text_element(root, "scope", "Public")
    add_text_element(root, "note", alert.note)
    add_text_element(root, "references", " ".join(map(str, alert.references)))
    for info in alert.infos:
        _add_info(root, alert, info)
    Xml.indent(root)
    return bytes(Xml.tostring(root, encoding="utf-8", xml_declaration=True))


def _add_info(root: Xml.Element, alert: CapAlert, info: Info) -> None:
    element = Xml.SubElement(root, "info")
    add_text_element(element, "language", info.language)
    add_text_element(element, "category", alert.category)
    add_text_element(element, "event", info.event)
    for response in alert.responses:
        add_text_element(element, "responseType", response)
    add_text_element(element, "urgency", alert.urgency)
    add_text_element(element, "severity", alert.severity)
    add_text_element(element, "certainty", alert.certainty)
    add_text_element(element, "effective", format_cap_time(alert.sent.at))
    add_text_element(element, "onset", format_cap_time(alert.begins_at))
    add_text_element(element, "expires", format_cap_time(alert.expires_at))
    add_text_element(element, "senderName", alert.sender_name)
    add_text_element(element, "headline", info.headline)
    add_text_element(element, "description", info.description)
    add_text_element(element, "instruction", info.instruction)
    add_text_element(element, "web", alert.web)
    _add_area(element, alert.area)


def _add_area(info: Xml.Element, area: Area) -> None:
    element = Xml.SubElement(info, "area")
    add_text_element(element, "areaDesc", area.description)
    for polygon in area.polygons:
        add_text_element(element, "polygon", polygon)
    for circle in area.circles:
        add_text_element(element, "circle", circle)
    for name, code in area.codes:
        geocode = Xml.SubElement(element, "geocode")
        add_text_element(geocode, "valueName", name)
        add_text_element(geocode, "value", code)


def add_text_element(parent: Xml.Element, name: str, text: str) -> None:
    if text:
        Xml.SubElement(parent, name).text = INVALID_XML_CHARS.sub("", text)


def format_cap_time(value: datetime) -> str:
    """Format to the second with an offset. UTC is -00:00; Z is not allowed (section 3.3.2)."""
    offset = "-00:00" if not value.utcoffset() else value.strftime("%z")[:3] + ":" + value.strftime("%z")[3:]
    return value.strftime("%Y-%m-%dT%H:%M:%S") + offset if value.tzinfo else format_cap_time(value.replace(tzinfo=UTC))
