"""Atom feed (RFC 4287) of a list's newest fiches, with stable identifiers."""

import re
import uuid
from collections.abc import Iterable
from datetime import UTC, datetime
from xml.etree import ElementTree as Xml

from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries.records import Record
from boucle.foundation.core.languages import get_country, name_licence

MAX_ENTRIES = 50
UNKNOWN_LICENCE = "NOASSERTION"  # SPDX
ATOM_NS = "http://www.w3.org/2005/Atom"
GEORSS_NS = "http://www.georss.org/georss"
XML_LANG = "{http://www.w3.org/XML/1998/namespace}lang"
INVALID_XML_CHARACTERS = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")

Xml.register_namespace("", ATOM_NS)
Xml.register_namespace("georss", GEORSS_NS)


def render_feed(
    records: Iterable[Record], *, title: str, feed_url: str, page: str, language: str, updated: datetime
) -> bytes:
    """Render records as an Atom feed. `page` is the HTML list's URL, and `updated` is the date of an empty feed."""
    entries = list(records)
    root = Xml.Element(f"{{{ATOM_NS}}}feed", {XML_LANG: language})
    add_element(root, "id", uuid.uuid5(uuid.NAMESPACE_URL, feed_url).urn)
    add_element(root, "title", title)
    add_element(
        root, "updated", format_atom_date(max((_get_updated_at(record) for record in entries), default=updated))
    )
    add_element(root, "link", rel="self", type="application/atom+xml", href=feed_url)
    add_element(root, "link", rel="alternate", type="text/html", href=page)
    add_element(root, "rights", name_licence(_("%(licence)s unless an entry says otherwise")))
    add_element(root, "generator", "Boucle")
    add_element(add_element(root, "author"), "name", "Boucle")
    for record in entries:
        _add_entry(root, record)
    return bytes(Xml.tostring(root, encoding="utf-8", xml_declaration=True))


def _add_entry(root: Xml.Element, record: Record) -> None:
    entry = add_element(root, "entry")
    add_element(entry, "id", record.uid.urn)
    add_element(entry, "title", record.title)
    add_element(entry, "published", format_atom_date(record.published_at))
    add_element(entry, "updated", format_atom_date(_get_updated_at(record)))
    add_element(entry, "link", rel="alternate", type="text/html", href=columns.build_record_url(record))
    if record.theme:
        add_element(entry, "category", term=record.theme)
    add_element(entry, "summary", record.text)
    if record.licence != get_country().licence.code:
        is_known = record.licence != UNKNOWN_LICENCE
        add_element(entry, "rights", record.licence if is_known else _("Licence not specified: ask the authors"))
    if record.lat is not None:
        Xml.SubElement(entry, f"{{{GEORSS_NS}}}point").text = f"{record.lat} {record.lon}"


def add_element(parent: Xml.Element, name: str, text: str = "", **attributes: str) -> Xml.Element:
    element = Xml.SubElement(parent, f"{{{ATOM_NS}}}{name}", attributes)
    element.text = INVALID_XML_CHARACTERS.sub("", text) or None
    return element


def _get_updated_at(record: Record) -> datetime:
    timestamps: tuple[datetime, datetime] = (record.published_at, record.verified_at)
    return max(timestamps)


def format_atom_date(value: datetime) -> str:
    return value.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
