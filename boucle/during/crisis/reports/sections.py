"""The sections of a report and their texts."""

import re
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.models import LogEntry, SituationReport
from boucle.during.crisis.reports import engine
from boucle.foundation.core import formatting
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import site_language

MAX_TEXT_LENGTH = 4000
CITATION = re.compile(r"\((?:line|ligne) (?P<number>[0-9]{1,9})\)(?P<note> \[)?")


@dataclass(frozen=True)
class Section:
    name: str
    title: Any  # lazy
    question: Any  # lazy: the writing prompt
    starts_empty: bool = False  # not carried over from the last report
    is_rare: bool = False  # collapsed until needed


SECTIONS = (
    Section(
        "changed",
        gettext_lazy("Developments"),
        gettext_lazy("Since the last report, what is new, worse, better or over? Say where, and at what hour."),
        starts_empty=True,
    ),
    Section(
        "worries",
        gettext_lazy("Points of concern"),
        gettext_lazy("What could get worse in the next few hours? Which places or people have we not heard from?"),
    ),
    Section(
        "decided", gettext_lazy("Decisions taken"), gettext_lazy("Who decided what, for which hour, and who does it?")
    ),
    Section(
        "missing",
        gettext_lazy("Unmet needs"),
        gettext_lazy("People, equipment, information: how many, where, and who has them?"),
    ),
    Section(
        "public",
        gettext_lazy("Public information"),
        gettext_lazy("Agreed messages until the next report: what to do, what to avoid, who to call."),
    ),
    Section(
        "mended",
        gettext_lazy("Correction to the previous report"),
        gettext_lazy("A signed report cannot be edited: enter the error and its correction here."),
        starts_empty=True,
        is_rare=True,
    ),
)
BY_NAME = {section.name: section for section in SECTIONS}


@dataclass(frozen=True)
class SectionText:
    text: str = ""
    by: int | None = None  # id of its main author
    since: int = 0  # number of the signed report in which this text first appeared; 0 if it is new
    is_taken: bool = False  # carried over from the last report and not reviewed yet


def load_texts(report: SituationReport) -> dict[str, SectionText]:
    return {name: SectionText(**report.sentences.get(name, {})) for name in BY_NAME}


def serialize_texts(section_texts: Mapping[str, SectionText]) -> dict[str, dict[str, Any]]:
    return {name: asdict(each) for name, each in section_texts.items() if each.text}


def carry_over_texts(last: SituationReport) -> dict[str, SectionText]:
    return {
        name: SectionText(each.text, each.by, each.since or last.number or 0, is_taken=True)
        for name, each in load_texts(last).items()
        if each.text and not BY_NAME[name].starts_empty
    }


def apply_edit(current: SectionText, text: str, *, user: int, is_read: bool) -> SectionText:
    if text != current.text:
        keeps_author = current.by is not None and not current.since and engine.is_correction(current.text, text)
        return SectionText(text, current.by if keeps_author else user)
    return SectionText(current.text, current.by, current.since, is_taken=current.is_taken and not is_read)


def find_main_writer(section_texts: Mapping[str, SectionText], default: int) -> int:
    """Return the id of the member who wrote most of the report's new text, and who therefore should not sign it."""
    texts = [(each.by, each.text) for each in section_texts.values() if each.by is not None and not each.since]
    return engine.find_main_author(texts, default)


def choose_section(entry: LogEntry) -> str:
    return "decided" if entry.kind == EntryKind.DECISION else "changed"


@site_language()
def quote_entry(entry: LogEntry, text: str) -> str:
    values = {"who": entry.sender, "what": core_text.clean_line(text), "number": entry.number}
    start = f"- {formatting.format_compact_datetime(entry.happened_at)} – "
    if entry.kind == EntryKind.DECISION and entry.sender:
        return start + _("%(who)s: %(what)s (line %(number)d)") % values
    return start + _("%(what)s (line %(number)d)") % values


def is_entry_cited(number: int, text: str) -> bool:
    return any(int(found["number"]) == number for found in CITATION.finditer(text))
