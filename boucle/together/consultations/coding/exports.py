"""Export open answers and their codes, as CSV and as a REFI-QDA 1.0 project.

Neither file identifies participants, so that the answers cannot be joined to the published ratings.
"""

import io
import re
import zipfile
from collections.abc import Iterator
from uuid import NAMESPACE_URL, uuid5

from django.utils.translation import gettext as _
from lxml import etree

from boucle.together.consultations.coding import queries, themes
from boucle.together.consultations.engine import passages
from boucle.together.consultations.models import Answer, Coding, Consultation

COLUMNS = ("answer", "round", "item", "question", "group", "may_quote", "text", "facet", "code", "passage")
NAMESPACE = "urn:QDA-XML:project:1.0"
NOT_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


def _list_answers(consultation: Consultation) -> Iterator[tuple[int, Answer, str, list[Coding]]]:
    """Yield (number, answer, group name, codings). The name is "" for a group small enough to identify someone."""
    visible = themes.list_visible_groups(consultation)
    answers = queries.list_codable_answers(consultation).select_related(
        "item", "sheet__round", "sheet__participant__group"
    )
    for number, answer in enumerate(answers.prefetch_related("codings__code").order_by("item__number", "id"), 1):
        group = answer.sheet.participant.group
        codings = [each for each in answer.codings.all() if each.code.label != queries.EMPTY_CODE_LABEL]
        yield number, answer, group.name if group and group.name in visible else "", codings


def list_csv_rows(consultation: Consultation) -> Iterator[tuple[object, ...]]:
    """Yield one row per (answer, code) pair, and one row for each answer that has no code."""
    yield COLUMNS
    for number, answer, group, codings in _list_answers(consultation):
        item = answer.item
        shared = (number, answer.sheet.round.number, item.number, item.text, group, answer.may_quote, answer.text)
        for code in dict.fromkeys(each.code for each in codings):
            spans = [span for each in codings if each.code == code for span in each.passages]
            yield (*shared, code.facet, code.label, passages.extract(answer.text, spans) if spans else "")
        if not codings:
            yield (*shared, "", "", "")


def build_qdpx(consultation: Consultation) -> bytes:
    project = etree.Element(f"{{{NAMESPACE}}}Project", nsmap={None: NAMESPACE}, origin="Boucle")
    project.set("name", consultation.contribution.title)
    _add_users_and_codes(project, consultation)
    variable = _make_guid("variable", consultation.pk)
    _add_element(_add_element(project, "Variables"), "Variable", guid=variable, name=_("Group"), typeOfVariable="Text")
    sources = _add_element(project, "Sources")
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for number, answer, group, codings in _list_answers(consultation):
            guid = _make_guid("answer", answer.pk)
            name = f"Q{answer.item.number}-{number}"
            archive.writestr(f"sources/{guid}.txt", answer.text)
            source = _add_element(sources, "TextSource", guid=guid, name=name, plainTextPath=f"internal://{guid}.txt")
            _add_element(source, "Description").text = NOT_XML.sub("", answer.item.text)
            for coding in codings:
                _add_selections(source, coding, len(answer.text))
            if group:
                value = _add_element(source, "VariableValue")
                _add_element(value, "VariableRef", targetGUID=variable)
                _add_element(value, "TextValue").text = group
        for empty in [each for each in project if not each.xpath(".//*[@guid]")]:
            project.remove(empty)  # the schema forbids empty lists
        archive.writestr("project.qde", etree.tostring(project, xml_declaration=True, encoding="utf-8"))
    return buffer.getvalue()


def _add_users_and_codes(project: etree._Element, consultation: Consultation) -> None:
    users = _add_element(project, "Users")
    coders = themes.select_codings(consultation).values_list("coder", flat=True).order_by("coder").distinct()
    for number, coder in enumerate(coders, 1):
        _add_element(users, "User", guid=_make_guid("user", coder), name=f"{_('Coder')} {number}")
    parents = {"": _add_element(_add_element(project, "CodeBook"), "Codes")}
    for code in queries.list_codes(consultation):
        if code.facet not in parents:
            guid = _make_guid("facet", f"{consultation.pk}:{code.facet}")
            parents[code.facet] = _add_element(parents[""], "Code", guid=guid, name=code.facet, isCodable="false")
        element = _add_element(
            parents[code.facet], "Code", guid=_make_guid("code", code.pk), name=code.label, isCodable="true"
        )
        _add_element(element, "Description").text = NOT_XML.sub("", code.definition)


def _add_selections(source: etree._Element, coding: Coding, length: int) -> None:
    for start, end in coding.passages or [(0, length)]:
        key = f"{coding.pk}:{start}"
        selection = _add_element(
            source,
            "PlainTextSelection",
            guid=_make_guid("passage", key),
            startPosition=str(start),
            endPosition=str(end),
        )
        element = _add_element(
            selection, "Coding", guid=_make_guid("coding", key), creatingUser=_make_guid("user", coding.coder_id)
        )
        _add_element(element, "CodeRef", targetGUID=_make_guid("code", coding.code_id))


def _add_element(parent: etree._Element, tag: str, **attributes: str) -> etree._Element:
    return etree.SubElement(parent, f"{{{NAMESPACE}}}{tag}", attributes)


def _make_guid(kind: str, key: object) -> str:
    return str(uuid5(NAMESPACE_URL, f"boucle:{kind}:{key}"))
