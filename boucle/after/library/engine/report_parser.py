"""Parse the plain-text report of a conference into sessions, with their speakers and pieces.

A piece is a passage that will become a library article: a lead (an idea to try), fieldwork or a reference. Lines before
the first session are the preface or the table of contents. Each anomaly is reported as a `Notice`.
"""

import re
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from typing import Any

from rapidfuzz import fuzz

from boucle.after.library.engine import links, report_dates, report_people, report_pieces
from boucle.after.library.engine.report_pieces import Piece
from boucle.foundation.core import text as core_text

SESSION_PATTERN = re.compile(r"^#*\s*SESSION\s+(\d+)\s*[–—:.-]+\s*(.+?)\s*$", re.IGNORECASE)
TOC_HEADING_PATTERN = re.compile(r"^#*\s*(sommaire|table des mati[eè]res|contents)\s*:?$", re.IGNORECASE)
TOC_LINE_PATTERN = re.compile(r"^(.*?)\s*\.{3,}\s*\d+\s*$")
SPEAKER_PATTERN = re.compile(
    r"^(?:[-*•→]\s+)?(?:\*\*(?P<bold>.+?)\*\*|(?P<plain>[^(,–—:]+?))"
    r"\s*(?:[,:–—]\s*(?P<after>.+)|\((?P<role>.+)\)\.?)?\s*$"
)
PARENTHESES_PATTERN = re.compile(r"^\((.+)\)\.?$")
SECTION_PREFIXES = (
    ("speakers", ("intervenant", "participant", "orateur", "temoin", "speakers")),
    ("lead", ("piste", "leads")),
    ("fieldwork", ("terrain", "fieldwork")),
    ("question", ("questions des praticiens", "questions de recherche", "questions aux chercheurs")),
    ("reference", ("ressource", "reference", "bibliographie", "resources")),
)
MAX_HEADING_LENGTH = 60
MIN_TITLE_SIMILARITY = 90  # out of 100: a heading may differ by a typo or two from its line in the table of contents


@dataclass
class Notice:
    """A parser warning. `words` is an excerpt of the text concerned.

    `code` is "date" (a session has no date), "speakers" (a session has no speakers), "twice" (a session is repeated),
    "scheme" (a URL lacks https://), "mail" (the preface has email addresses) or "empty" (the text has no session).
    """

    code: str
    line: int
    words: str


@dataclass
class Speaker:
    name: str
    role: str
    agreed: bool = False  # consent to be named; never assumed


@dataclass
class Session:
    number: int
    title: str
    line: int
    date: str = ""  # ISO 8601; empty if not given
    introduction: str = ""
    speakers: list[Speaker] = field(default_factory=list)
    pieces: list[Piece] = field(default_factory=list)

    @property
    def label(self) -> str:
        return f"Session {self.number}"


@dataclass
class Report:
    title: str = ""
    preface: str = ""
    sessions: list[Session] = field(default_factory=list)
    warnings: list[Notice] = field(default_factory=list)
    link_count: int = 0

    def warn(self, code: str, line: int, words: str) -> None:
        self.warnings.append(Notice(code, line, words[:160]))

    def as_json(self) -> dict[str, Any]:
        return asdict(self)


def parse_report(text: str) -> Report:
    """Parse a report's text. If it has no session heading, all of it goes to the preface, with a warning."""
    lines = [core_text.clean(line) for line in text.replace("\r\n", "\n").replace("\r", "\n").split("\n")]
    report = Report(link_count=len(links.find_links(text)))
    parser = ReportParser(report)
    for number, line in enumerate(lines, 1):
        parser.feed(number, line)
    parser.close()
    report.title = _extract_title(report.preface)
    for session in report.sessions:
        _add_session_warnings(report, session)
    report.sessions = _merge_duplicate_sessions(report)
    if not report.sessions:
        report.warn("empty", 1, report.title)
    if links.EMAIL_PATTERN.search(report.preface):
        report.warn("mail", 1, report.title)
    return report


class ReportParser:
    """Fill a Report line by line.

    `part` is the current state: the preface, the table of contents or a part of a session.
    """

    def __init__(self, report: Report) -> None:
        self.report = report
        self.part = "preface"
        self.date = ""
        self.announced: list[tuple[str, str]] = []  # (title, date) from the table of contents
        self.body: list[tuple[int, str]] = []  # lines of the current part

    def feed(self, number: int, line: str) -> None:
        if self.part == "contents" and self.consume_toc_line(line):
            return
        heading = SESSION_PATTERN.match(line)
        if heading and not TOC_LINE_PATTERN.match(line):
            self.start_session(number, int(heading[1]), heading[2])
        elif TOC_HEADING_PATTERN.match(line):
            self.part = "contents"
        elif report_dates.is_date_heading(line):
            self.apply_date_heading(line)
        else:
            self.add_body_line(number, line)

    def apply_date_heading(self, line: str) -> None:
        """Handle a heading that is only a date.

        - Directly under the title of an undated session, the date applies to that session.
        - Anywhere else, the date applies to the sessions that follow.
        - Before the first session, the heading is also copied to the preface.
        """
        if self.part == "introduction" and not self.date and not any(value for _number, value in self.body):
            session = self.report.sessions[-1]
            session.date = session.date or report_dates.parse_date(line)
            return
        self.date = report_dates.parse_date(line)
        if self.report.sessions:
            self.flush_part()
            self.part = "between"
        else:
            self.report.preface += f"{line}\n"

    def consume_toc_line(self, line: str) -> bool:
        """Record a line of the table of contents.

        If the line does not belong there, return False and go back to the preface.
        """
        entry = TOC_LINE_PATTERN.match(line)
        if entry:
            heading = SESSION_PATTERN.match(entry[1])
            self.announced.append((_strip_quotes(heading[2] if heading else entry[1]), self.date))
            return True
        if not line or report_dates.is_date_heading(line):
            self.date = report_dates.parse_date(line) or self.date
            return True
        self.part = "preface"
        self.date = ""
        return False

    def start_session(self, number: int, session: int, heading: str) -> None:
        self.flush_part()
        name = _strip_quotes(heading)
        self.report.sessions.append(Session(session, name, number, date=self.resolve_date(name)))
        self.part = "introduction"

    def resolve_date(self, name: str) -> str:
        return self.pop_toc_date(name) or report_dates.parse_date(name) or self.date

    def pop_toc_date(self, name: str) -> str:
        """Return the date that the table of contents gives for a session's title, or "". Each entry is used once."""
        folded = core_text.tokenize(name)
        for toc_title, day in self.announced:
            value = core_text.tokenize(toc_title)
            shortest = min(len(value), len(folded))
            if shortest and fuzz.ratio(" ".join(value[:shortest]), " ".join(folded[:shortest])) >= MIN_TITLE_SIMILARITY:
                self.announced.remove((toc_title, day))
                return day
        return ""

    def add_body_line(self, number: int, line: str) -> None:
        section = _detect_section(line) if self.report.sessions else ""
        label, introduced = report_people.parse_speaker_line(line) if self.report.sessions else ("", [])
        if introduced:  # speakers named inside the text need consent too
            self.report.sessions[-1].speakers += [_parse_speaker(each, label) for each in introduced]
        elif section:
            self.flush_part()
            self.part = section
        elif self.part == "preface":
            self.report.preface += f"{line}\n"
        else:
            self.body.append((number, line))

    def flush_part(self) -> None:
        body = self.body
        self.body = []
        if not self.report.sessions or not any(line for _number, line in body):
            return
        session = self.report.sessions[-1]
        if self.part == "speakers":
            session.speakers.extend(self.parse_speakers(session, body))
        elif self.part in report_pieces.PIECE_TYPES:
            session.pieces.extend(report_pieces.parse_pieces(self.part, body))
        else:
            session.introduction = join_paragraphs(session.introduction, "\n".join(line for _number, line in body))

    def parse_speakers(self, session: Session, body: Iterable[tuple[int, str]]) -> list[Speaker]:
        parsed: list[Speaker] = []
        for _number, line in body:
            if line.strip() and SPEAKER_PATTERN.match(line.strip()):
                parsed.append(_parse_speaker(line.strip()))
            elif line.strip() and parsed:
                parsed[-1].role = f"{parsed[-1].role} {line.strip()}".strip()
            elif line.strip():
                session.introduction = join_paragraphs(session.introduction, line.strip())
        return parsed

    def close(self) -> None:
        self.flush_part()
        self.report.preface = self.report.preface.strip()


def _parse_speaker(text: str, role: str = "") -> Speaker:
    match = SPEAKER_PATTERN.match(text)
    if match is None:
        return Speaker(text, role)
    value = PARENTHESES_PATTERN.sub(r"\1", (match["role"] or match["after"] or "").strip())
    return Speaker((match["bold"] or match["plain"]).strip(" ,"), value or role)


def _detect_section(line: str) -> str:
    bare = core_text.fold(line.strip("#*: "))
    if not bare or len(bare) > MAX_HEADING_LENGTH or line.lstrip().startswith(("-", "→", "•")):
        return ""
    is_title = line.strip("#*: ").isupper() or line.rstrip().endswith(":") or line.startswith("#")
    return next((name for name, starts in SECTION_PREFIXES if is_title and bare.startswith(starts)), "")


def _strip_quotes(name: str) -> str:
    return re.sub(r"^[\"«“]\s*(.*?)\s*[\"»”]\.*$", r"\1", name.strip("*# ")).strip()


def join_paragraphs(item: str, other: str) -> str:
    return f"{item}\n\n{other}".strip()


def _extract_title(preface: str) -> str:
    lines = (links.strip_links(line).strip("#*<> ") for line in preface.split("\n"))
    return next((line for line in lines if line), "")[:200]


def _add_session_warnings(report: Report, session: Session) -> None:
    if not session.date:
        report.warn("date", session.line, f"{session.label} : {session.title}")
    if not session.speakers:
        report.warn("speakers", session.line, f"{session.label} : {session.title}")
    for piece in session.pieces:
        for url in piece.completed:
            report.warn("scheme", piece.line, url)


def _merge_duplicate_sessions(report: Report) -> list[Session]:
    """Merge the sessions that have the same title, with a warning.

    Sessions on different dates are merged only if they also have the same number and share a speaker or a piece.
    """
    unique: list[Session] = []
    for session in report.sessions:
        first = next((item for item in unique if _is_same_session(item, session)), None)
        if first is None:
            unique.append(session)
            continue
        report.warn("twice", session.line, f"{session.label} : {session.title}")
        if first.date == "" and session.date:
            first.date = session.date
            report.warnings = [
                notice for notice in report.warnings if (notice.code, notice.line) != ("date", first.line)
            ]
        if core_text.fold(session.introduction) not in core_text.fold(first.introduction):
            first.introduction = join_paragraphs(first.introduction, session.introduction)
        first.speakers += [each for each in session.speakers if each not in first.speakers]
        known_texts = {core_text.fold(piece.text) for piece in first.pieces}
        first.pieces += [piece for piece in session.pieces if core_text.fold(piece.text) not in known_texts]
    return unique


def _is_same_session(session: Session, other: Session) -> bool:
    same_day = session.date == other.date or not session.date or not other.date
    return core_text.tokenize(session.title) == core_text.tokenize(other.title) and (
        same_day or _has_shared_content(session, other)
    )


def _has_shared_content(session: Session, other: Session) -> bool:
    pieces = {core_text.fold(piece.text) for piece in session.pieces} & {
        core_text.fold(piece.text) for piece in other.pieces
    }
    people = {each.name for each in session.speakers} & {each.name for each in other.speakers}
    return session.number == other.number and bool(pieces or people)
