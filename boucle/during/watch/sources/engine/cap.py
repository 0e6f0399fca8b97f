"""A lenient parser for the Common Alerting Protocol 1.2 (OASIS, 2010).

Real alerts reorder or omit elements, or are malformed XML; none is rejected for that if it can be understood.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from lxml import etree

from boucle.during.watch.sources.engine import charsets
from boucle.foundation.core import text as core_text
from boucle.foundation.files.cells import datetimes
from boucle.foundation.files.engine import markup

MAX_ALERTS = 200  # per document


@dataclass(frozen=True)
class Area:
    """`polygons` and `circles` are in CAP format: `lat,lon lat,lon …` and `lat,lon km`."""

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


def parse_alerts(content: bytes, content_type: str = "") -> list[Alert]:
    text = charsets.strip_declaration(charsets.decode_body(content, content_type))
    if "alert" not in text[:100_000] or not text.startswith("<"):
        return []
    parser = etree.XMLParser(
        encoding="utf-8", recover=True, resolve_entities=False, no_network=True, load_dtd=False, huge_tree=False,
        remove_comments=True, remove_pis=True,
    )  # fmt: skip
    root = etree.fromstring(text.encode(), parser)
    if root is None:
        return []
    found = [each for each in root.iter("{*}alert") if _find_child(each, "identifier") is not None]
    return [_parse_alert(each) for each in found[:MAX_ALERTS]]


def _parse_alert(alert: Any) -> Alert:
    infos = tuple(_parse_info(each) for each in alert.iterchildren("{*}info"))
    begins = [info.begins_at for info in infos if info.begins_at]
    return Alert(
        identifier=_get_child_text(alert, "identifier"),
        sender=_get_child_text(alert, "sender"),
        sent_at=_parse_datetime(_get_child_text(alert, "sent")) or min(begins, default=datetime.fromtimestamp(0, UTC)),
        status=_get_child_text(alert, "status") or "Actual",
        type=_get_child_text(alert, "msgType") or "Alert",
        scope=_get_child_text(alert, "scope") or "Public",
        references=tuple(_parse_references(_get_child_text(alert, "references"))),
        infos=infos,
    )


def _parse_info(info: Any) -> Info:
    effective, onset = (
        _parse_datetime(_get_child_text(info, "effective")),
        _parse_datetime(_get_child_text(info, "onset")),
    )
    return Info(
        language=_get_child_text(info, "language") or "en-US",  # CAP's default
        event=_get_child_text(info, "event"),
        headline=_get_child_text(info, "headline"),
        description=_join_child_texts(info, "description"),
        instruction=_join_child_texts(info, "instruction"),
        sender_name=_get_child_text(info, "senderName"),
        web=_get_child_text(info, "web"),
        severity=_get_child_text(info, "severity").capitalize(),
        responses=tuple(core_text.clean_line(each.text or "") for each in info.iterchildren("{*}responseType")),
        begins_at=onset or effective,
        expires_at=_parse_datetime(_get_child_text(info, "expires")),
        areas=tuple(_parse_area(each) for each in info.iterchildren("{*}area")),
    )


def _parse_area(area: Any) -> Area:
    codes = [
        (_get_child_text(each, "valueName"), _get_child_text(each, "value")) for each in area.iterchildren("{*}geocode")
    ]
    return Area(
        description=_get_child_text(area, "areaDesc"),
        polygons=tuple(each.text for each in area.iterchildren("{*}polygon") if each.text),
        circles=tuple(each.text for each in area.iterchildren("{*}circle") if each.text),
        codes=tuple((system, code) for system, codes in codes for code in codes.split()),
    )


def _parse_references(text: str) -> Iterator[Reference]:
    """Parse space-separated `sender,identifier,sent` triples; an identifier may contain commas."""
    for each in text.split():
        sender, _, rest = each.partition(",")
        identifier, _, sent = rest.rpartition(",")
        if identifier:
            yield Reference(sender, identifier, _parse_datetime(sent))


def _find_child(element: Any, name: str) -> Any:
    return next(element.iterchildren(f"{{*}}{name}"), None)


def _get_child_text(element: Any, name: str) -> str:
    found = _find_child(element, name)
    return core_text.clean_line(markup.strip_tags("".join(found.itertext()))) if found is not None else ""


def _join_child_texts(element: Any, name: str) -> str:
    """Some issuers write one element per line, where the standard allows only one element."""
    found = ["".join(each.itertext()) for each in element.iterchildren(f"{{*}}{name}")]
    return "\n".join(filter(None, (core_text.clean(markup.strip_tags(each)) for each in found)))


def _parse_datetime(text: str) -> datetime | None:
    return datetimes.parse_datetime(text, UTC).value if text else None
