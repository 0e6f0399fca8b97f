"""Export a signed report as XML or JSON, using the fields of EDXL-SitRep 1.0 (OASIS, 2016).

The XML is wrapped in an EDXL-DE 1.0 envelope (OASIS, 2006), whose status marks exercises; the free text goes in a
`FieldObservation` report. The JSON uses the same field names and adds sections and figures.
"""

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlsplit
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import orjson
from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.crisis import queries
from boucle.during.crisis.enums import CapCertainty, CapStatus
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.reports import comparison, figures, sections
from boucle.during.crisis.reports import queries as reports_queries
from boucle.during.crisis.reports.actions import emails
from boucle.foundation.core import text
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations.enums import Nature, Phase

DE = "urn:oasis:names:tc:emergency:EDXL:DE:1.0"
SITREP = "urn:oasis:names:tc:emergency:EDXL:SitRep:1.0"
CT = "urn:oasis:names:tc:emergency:edxl:ct:1.0"
XNL = "urn:oasis:names:tc:emergency:edxl:ciq:1.0:xnl"
XSI = "http://www.w3.org/2001/XMLSchema-instance"
PREFIXES = {"sitrep": SITREP, "ct": CT, "xnl": XNL, "xsi": XSI, "de": DE}
MAX_STRING_LENGTH = 1023
PHASES = {Phase.BEFORE: "Preparedness", Phase.DURING: "Response", Phase.AFTER: "Recovery"}
CONFIDENCE = {
    CapCertainty.OBSERVED: "HighlyConfident",
    CapCertainty.LIKELY: "SomewhatConfident",
    CapCertainty.POSSIBLE: "Unsure",
    CapCertainty.UNLIKELY: "NoConfidence",
    CapCertainty.UNKNOWN: "Unsure",
}


@dataclass(frozen=True)
class SitRep:
    """A report's EDXL fields, plus the sections and figures that the standard has no fields for."""

    status: CapStatus
    fields: dict[str, Any]
    sections: list[dict[str, str]]
    figures: list[dict[str, Any]]


def _build_sitrep(report: SituationReport) -> SitRep:
    assert report.signed_by is not None and report.signed_at is not None
    room, situation = report.room, report.room.situation
    last = reports_queries.find_last_signed(room, report)
    first = room.reports.filter(number=1).values_list("uid", flat=True).first()
    is_final = situation.is_closed and room.last_report == report.number
    status = _get_distribution_status(report)
    purpose = _("Situation report for those who decide, help or are next to be concerned.")
    running_version = "Update" if last else "Initial"
    fields: dict[str, Any] = {
        "messageID": str(report.uid),
        "preparedBy": _serialize_person(
            reports_queries.format_member(room, report.written_by, report.written_at), report.to_at
        ),
        "authorizedBy": _serialize_person(
            reports_queries.format_member(room, report.signed_by, report.signed_at), report.signed_at
        ),
        "reportPurpose": purpose if status == CapStatus.ACTUAL else f"{_format_exercise_warning(status)} {purpose}",
        "reportNumber": report.number,
        "reportVersion": "Final" if is_final else running_version,
        "forTimePeriod": {
            "fromDateTime": _format_datetime(report.from_at),
            "toDateTime": _format_datetime(report.to_at),
        },
        "reportTitle": format_title(report),
        "incidentID": f"{situation.territory.slug}/{situation.slug}",
        "incidentLifecyclePhase": PHASES[Phase(situation.phase)],
        "originatingMessageID": str(first or report.uid),
        "precedingMessageID": str(last.uid) if last else None,
        "reportConfidence": CONFIDENCE[CapCertainty(report.confidence)],
        "severity": report.severity,
        "reportingLocation": {"valueListURI": f"{settings.ORIGIN}/t/", "value": situation.territory.slug},
        "actionPlan": sections.load_texts(report)["decided"].text or None,
        "nextContact": _format_datetime(report.next_at) if report.next_at else None,
    }
    filled = {name: value for name, value in fields.items() if value}
    return SitRep(status, filled, _serialize_sections(report), _serialize_figures(report))


def _get_distribution_status(report: SituationReport) -> CapStatus:
    """Return the EDXL distribution status, whose values are those of CAP."""
    if not queries.is_exercise(report.room):
        return CapStatus.ACTUAL
    return CapStatus.TEST if report.room.situation.nature == Nature.TEST else CapStatus.EXERCISE


def _format_exercise_warning(status: CapStatus) -> str:
    return "" if status == CapStatus.ACTUAL else _("THIS IS AN EXERCISE. None of it is real.")


def format_title(report: SituationReport) -> str:
    values = {"number": report.number, "situation": report.room.situation.name}
    name = _("Situation report %(number)s: %(situation)s") % values
    return f"[{_('Exercise')}] {name}" if queries.is_exercise(report.room) else name


def _serialize_person(name: str, at: datetime) -> dict[str, str]:
    return {"person": name, "time": _format_datetime(at)}


def _format_datetime(at: datetime) -> str:
    """Format a datetime in UTC with whole seconds and a numeric offset, as EDXL requires."""
    return at.astimezone(UTC).replace(microsecond=0).isoformat()


def _serialize_sections(report: SituationReport) -> list[dict[str, str]]:
    section_texts = sections.load_texts(report)
    return [
        {"name": section.name, "title": str(section.title), "text": section_texts[section.name].text}
        for section in sections.SECTIONS
        if section_texts[section.name].text
    ]


def _serialize_figures(report: SituationReport) -> list[dict[str, Any]]:
    rows = comparison.compare_figures(report, reports_queries.find_last_signed(report.room, report))
    return [
        {
            "name": row.figure.name,
            "label": row.full_label,
            "value": row.figure.value,
            "other_crises": row.figure.other,
            "unit": figures.pick_translation(row.figure.unit),
            "difference": row.difference,
            "address": f"{settings.ORIGIN}{row.figure.address}",
            "at": _format_datetime(report.to_at),
        }
        for row in rows
    ]


def export_json(report: SituationReport) -> bytes:
    data = _build_sitrep(report)
    content = {
        "distributionStatus": data.status.value,
        **data.fields,
        "sections": data.sections,
        "figures": data.figures,
    }
    return orjson.dumps(content, option=orjson.OPT_INDENT_2)


def export_xml(report: SituationReport) -> bytes:
    for prefix, namespace in PREFIXES.items():
        ElementTree.register_namespace(prefix, namespace)
    data = _build_sitrep(report)
    root = Element(f"{{{DE}}}EDXLDistribution")
    for name, value in (
        ("distributionID", data.fields["messageID"]),
        ("senderID", f"boucle@{urlsplit(settings.ORIGIN).hostname}"),
        ("dateTimeSent", data.fields["authorizedBy"]["time"]),
        ("distributionStatus", data.status.value),
        ("distributionType", "Report" if data.fields["reportVersion"] == "Initial" else "Update"),
        ("combinedConfidentiality", _("For recipients")),
        ("language", get_language_code()),
    ):
        _add_text_element(root, DE, name, value)
    content = SubElement(root, f"{{{DE}}}contentObject")
    _add_text_element(content, DE, "contentDescription", data.fields["reportTitle"])
    inside = SubElement(SubElement(content, f"{{{DE}}}xmlContent"), f"{{{DE}}}embeddedXMLContent")
    _add_sitrep_elements(SubElement(inside, f"{{{SITREP}}}sitRep"), data)
    ElementTree.indent(root)
    return bytes(ElementTree.tostring(root, encoding="utf-8", xml_declaration=True))


def _add_sitrep_elements(sitrep: Element, data: SitRep) -> None:
    for name, value in data.fields.items():
        if name in ("preparedBy", "authorizedBy"):
            pair = SubElement(sitrep, f"{{{SITREP}}}{name}")
            person = SubElement(SubElement(pair, f"{{{CT}}}personDetails"), f"{{{XNL}}}personName")
            _add_text_element(person, XNL, "nameElement", value["person"])
            _add_text_element(pair, CT, "timeValue", value["time"])
        elif name == "forTimePeriod":
            period = SubElement(sitrep, f"{{{SITREP}}}{name}")
            for end, timestamp in value.items():
                _add_text_element(period, CT, end, timestamp)
        elif name == "reportingLocation":
            _add_location_element(sitrep, name, value)
        else:
            _add_text_element(sitrep, SITREP, name, str(value)[:MAX_STRING_LENGTH])
    report = SubElement(sitrep, f"{{{SITREP}}}report", {f"{{{XSI}}}type": "sitrep:FieldObservationType"})
    _add_location_element(report, "observationLocation", data.fields["reportingLocation"])
    # Reports from older releases have no figures about people. Keep the default text that those releases exported.
    has_people = any(each["name"].startswith(f"{figures.PEOPLE}.") for each in data.figures)
    default = pgettext("figure", "not known") if has_people else _("Nothing is missing.")
    missing = next((each["text"] for each in data.sections if each["name"] == "missing"), default)
    _add_text_element(report, SITREP, "immediateNeeds", missing[:MAX_STRING_LENGTH])
    _add_text_element(report, SITREP, "immediateNeedsCategory", "IncidentManagement")
    _add_text_element(report, SITREP, "observationText", _format_plain_text(data))


def _add_text_element(parent: Element, namespace: str, name: str, values: str) -> None:
    SubElement(parent, f"{{{namespace}}}{name}").text = text.clean(values)


def _add_location_element(parent: Element, name: str, place: dict[str, str]) -> None:
    within = SubElement(SubElement(parent, f"{{{SITREP}}}{name}"), f"{{{CT}}}EDXLGeoPoliticalLocation")
    code = SubElement(within, f"{{{CT}}}geoCode")
    for part, value in place.items():
        _add_text_element(code, CT, part, value)


def _format_plain_text(data: SitRep) -> str:
    section_texts = [f"{each['title']}\n{emails.markdown_to_text(each['text'])}" for each in data.sections]
    people = [_format_figure(each) for each in data.figures if each["name"].startswith(f"{figures.PEOPLE}.")]
    others = [_format_figure(each) for each in data.figures[len(people) :]]
    parts = [_format_exercise_warning(data.status), "\n".join(people), *section_texts, "\n".join(others)]
    return "\n\n".join(filter(None, parts)).strip()


def _format_figure(figure: dict[str, Any]) -> str:
    return f"{figure['label']} : {figures.format_value(figure['value'], figure['unit'], figure['other_crises'])}"
