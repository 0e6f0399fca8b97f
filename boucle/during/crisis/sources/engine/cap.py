"""A lenient parser for the Common Alerting Protocol 1.2 (OASIS, 2010).

Real alerts reorder or omit elements, or are malformed XML; none is rejected for that if it can be understood.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, tzinfo
from typing import Any

from lxml import etree

from boucle.during.crisis.sources.engine import awareness, charsets, timestamps
from boucle.foundation.core import text as core_text
from boucle.foundation.files.engine import markup

MAX_ALERTS = 200  # per document


@dataclass(frozen=True)
class Area:
    """The area of an alert. `polygons` and `circles` are in CAP format: `lat,lon lat,lon …` and `lat,lon km`."""

    description: str = ""
    polygons: tuple[str, ...] = ()
    circles: tuple[str, ...] = ()
    codes: tuple[tuple[str, str], ...] = ()  # the system (EMMA_ID, NUTS3…) and the code


@dataclass(frozen=True)
class Info:
    """A CAP info block: one event in one language."""

    language: str
    event: str
    headline: str
    description: str
    instruction: str
    sender_name: str
    web: str
    severity: str
    responses: tuple[str, ...]
    begins_at: datetime | None
    expires_at: datetime | None
    areas: tuple[Area, ...]
    is_green: bool  # announces that there is no danger
    phenomena: tuple[str, ...]


@dataclass(frozen=True)
class Reference:
    sender: str
    identifier: str
    sent_at: datetime | None


@dataclass(frozen=True)
class Alert:
    identifier: str
    sender: str
    sent_at: datetime
    status: str
    type: str
    scope: str
    references: tuple[Reference, ...]
    infos: tuple[Info, ...]


def parse_alerts(content: bytes, content_type: str = "", zone: tzinfo = timestamps.CENTRAL_EUROPE) -> list[Alert]:
    """Parse the CAP alerts in a document. Dates without an offset are read in `zone`."""
    text = charsets.strip_declaration(charsets.decode_body(content, content_type))
    root = parse_xml(text) if "alert" in text[:100_000] else None
    if root is None:
        return []
    found = [each for each in root.iter("{*}alert") if _find_child(each, "identifier") is not None]
    return [_parse_alert(each, zone) for each in found[:MAX_ALERTS]]


def parse_xml(text: str) -> Any:
    """Return the root element or None, without expanding entities."""
    parser = etree.XMLParser(
        encoding="utf-8", recover=True, resolve_entities=False, no_network=True, load_dtd=False, huge_tree=False,
        remove_comments=True, remove_pis=True,
    )  # fmt: skip
    return etree.fromstring(text.encode(), parser) if text.startswith("<") else None


def _parse_alert(alert: Any, zone: tzinfo) -> Alert:
    infos = tuple(_parse_info(each, zone) for each in alert.iterchildren("{*}info"))
    begins = [info.begins_at for info in infos if info.begins_at]
    return Alert(
        identifier=_get_child_text(alert, "identifier"),
        sender=_get_child_text(alert, "sender"),
        sent_at=_get_child_date(alert, "sent", zone) or min(begins, default=datetime.fromtimestamp(0, UTC)),
        status=_get_child_text(alert, "status").capitalize() or "Actual",
        type=_get_child_text(alert, "msgType").capitalize() or "Alert",
        scope=_get_child_text(alert, "scope").capitalize() or "Public",
        references=tuple(_parse_references(_get_child_text(alert, "references"), zone)),
        infos=infos,
    )


def _parse_info(info: Any, zone: tzinfo) -> Info:
    parameters = {
        _get_child_text(each, "valueName").lower(): _get_child_text(each, "value")
        for each in info.iterchildren("{*}parameter")
    }
    level = awareness.parse_level(parameters.get("awareness_level", ""))
    event = _get_child_text(info, "event")
    headline = _get_child_text(info, "headline")
    return Info(
        language=_get_child_text(info, "language") or "en-US",  # CAP's default
        event=event,
        headline=headline,
        description=_join_child_texts(info, "description"),
        instruction=_join_child_texts(info, "instruction"),
        sender_name=_get_child_text(info, "senderName"),
        web=_get_child_text(info, "web"),
        # Prefer the awareness level to `severity`: some green warnings are sent as "Moderate".
        severity=awareness.SEVERITIES.get(level) or _get_child_text(info, "severity").capitalize(),
        responses=tuple(core_text.clean_line(each.text or "") for each in info.iterchildren("{*}responseType")),
        begins_at=_get_child_date(info, "onset", zone) or _get_child_date(info, "effective", zone),
        expires_at=_get_child_date(info, "expires", zone),
        areas=tuple(parse_area(each) for each in info.iterchildren("{*}area")),
        is_green=level == awareness.GREEN,
        phenomena=awareness.parse_phenomena(parameters.get("awareness_type", ""), f"{event} {headline}"),
    )


def parse_area(area: Any) -> Area:
    """Parse a CAP area, or a feed entry that has the same children."""
    codes = [
        (core_text.clean_line(name.text or ""), core_text.clean_line(value.text or ""))
        for each in area.iterchildren("{*}geocode")
        for name, value in zip(each.iterchildren("{*}valueName"), each.iterchildren("{*}value"), strict=False)
    ]
    return Area(
        description=_get_child_text(area, "areaDesc"),
        polygons=tuple(each.text for each in area.iterchildren("{*}polygon") if each.text),
        circles=tuple(each.text for each in area.iterchildren("{*}circle") if each.text),
        codes=tuple((system, code) for system, codes in codes for code in codes.replace(",", " ").split()),
    )


def _parse_references(text: str, zone: tzinfo) -> Iterator[Reference]:
    """Parse space-separated `sender,identifier,sent` triples; an identifier may contain commas."""
    for each in text.split():
        sender, _, rest = each.partition(",")
        identifier, _, sent = rest.rpartition(",")
        if identifier:
            yield Reference(sender, identifier, timestamps.parse_timestamp(sent, zone))


def _find_child(element: Any, name: str) -> Any:
    return next(element.iterchildren(f"{{*}}{name}"), None)


def _get_child_text(element: Any, name: str) -> str:
    found = _find_child(element, name)
    return core_text.clean_line(markup.strip_tags("".join(found.itertext()))) if found is not None else ""


def _join_child_texts(element: Any, name: str) -> str:
    """Join the texts of repeated elements. The standard allows only one, but some issuers write one per line."""
    found = ["".join(each.itertext()) for each in element.iterchildren(f"{{*}}{name}")]
    return "\n".join(filter(None, (core_text.clean(markup.strip_tags(each)) for each in found)))


def _get_child_date(element: Any, name: str, zone: tzinfo) -> datetime | None:
    return timestamps.parse_timestamp(_get_child_text(element, name), zone)
