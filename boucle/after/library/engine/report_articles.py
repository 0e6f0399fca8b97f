"""Plan the library articles to create from a parsed conference report (`report_parser.Report.as_json`).

The report, each of its sessions and each piece (a passage of a session) becomes one article. Each article has a key
derived from the original text, not from later corrections, so importing the same report again creates no duplicates.
"""

import hashlib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from boucle.after.library.engine import links, report_people, report_pieces
from boucle.foundation.core import text as core_text
from boucle.foundation.privacy import detector

ReportData = dict[str, Any]
REFERENCE, FIELDWORK, SESSION = "reference", "fieldwork", "session"


@dataclass(frozen=True)
class Placeholders:
    """Translated replacement texts.

    `somebody` replaces a masked name, `removed` an email address, and `speaker` a missing role.
    """

    somebody: str
    removed: str
    speaker: str


@dataclass(frozen=True)
class PlannedArticle:
    """One article to create; `number` is its position in the report."""

    key: str
    number: int
    variety: str
    title: str
    text: str
    extra: dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class PlannedSession:
    article: PlannedArticle
    pieces: list[PlannedArticle]

    @property
    def articles(self) -> list[PlannedArticle]:
        return [self.article, *self.pieces]


@dataclass(frozen=True)
class ImportPlan:
    report: PlannedArticle
    sessions: list[PlannedSession]

    @property
    def articles(self) -> list[PlannedArticle]:
        return [self.report, *(planned for session in self.sessions for planned in session.articles)]


def list_remaining_names(report: ReportData, articles: list[PlannedArticle]) -> list[str]:
    """Return what may still name somebody once the articles are masked, apart from the speakers who agreed."""
    speakers = list(_iter_speakers(report))
    texts = []
    others = []
    for article in articles:
        text = f"{article.title}.\n{article.text}\n{article.extra.get('part', '')}"
        text += f".\n{article.extra.get('topic', '')}"
        for speaker in (each for each in speakers if each["agreed"] and each["name"]):
            text = text.replace(speaker["name"], "…")
        texts.append(text)
        if article.variety != REFERENCE:  # its authors are meant to be named
            others += detector.list_texts(text)
    traces = report_people.find_traces("\n".join(texts), [each["name"] for each in speakers if not each["agreed"]])
    return list(dict.fromkeys(traces + others))


def assign_keys(report: ReportData) -> ReportData:
    """Add deduplication keys to the report, its sessions and its pieces, in place. Existing keys are kept.

    The original title is copied to `report["name"]`, so that correcting the title does not change the keys.
    """
    name = str(report.setdefault("name", report["title"]))
    days = [session["date"] for session in report["sessions"]]
    report.setdefault("key", _hash_texts(name, *days))
    for session in report["sessions"]:
        key = str(session.setdefault("key", _hash_texts(name, session["title"], session["date"])))
        occurrences: Counter[str] = Counter()
        for piece in session["pieces"]:
            value = _hash_texts(key, piece["variety"], piece["text"])
            occurrences[value] += 1
            piece.setdefault("key", f"{value}:{occurrences[value]}")
    return report


def _hash_texts(*texts: str) -> str:
    return hashlib.sha256("|".join(" ".join(core_text.tokenize(each)) for each in texts).encode()).hexdigest()[:32]


def count_articles(report: ReportData) -> int:
    return 1 + sum(_count_session_articles(session) for session in report["sessions"])


def _count_session_articles(session: ReportData) -> int:
    return 1 + sum(bool(piece["kept"]) for piece in session["pieces"])


def build_import_plan(report: ReportData, placeholders: Placeholders) -> ImportPlan:
    """Plan the articles to create from a report, in text order. Call `assign_keys` on the report first."""
    planner = ArticlePlanner(report, placeholders)
    return ImportPlan(planner.plan_report(), [planner.plan_session(index) for index in range(len(report["sessions"]))])


class ArticlePlanner:
    """Plans the articles of a report: numbers them, and masks the names of speakers who did not consent."""

    def __init__(self, report: ReportData, placeholders: Placeholders) -> None:
        self.report = report
        self.placeholders = placeholders
        self.kept_names = [each["name"] for each in _iter_speakers(report) if each["agreed"]]
        self.masked_names = [each["name"] for each in _iter_speakers(report) if not each["agreed"]]

    def plan_report(self) -> PlannedArticle:
        value = self.report["preface"].removeprefix(self.report["title"]).strip()
        preface = links.linkify(links.redact_emails(value, self.placeholders.removed))
        first = min((session["date"] for session in self.report["sessions"]), default="")
        title = self.report["title"]
        return self.plan_article(1, self.report["key"], SESSION, title, preface or title, held_on=first or None)

    def plan_session(self, index: int) -> PlannedSession:
        before = self.report["sessions"][:index]
        session = self.report["sessions"][index]
        number = 2 + sum(_count_session_articles(each) for each in before)
        article = self.plan_article(
            number,
            session["key"],
            SESSION,
            session["title"],
            links.linkify(session["introduction"]) or session["title"],
            held_on=session["date"] or None,
            speakers=[self.plan_speaker(each) for each in session["speakers"]],
            topic=self.mask(session.get("topic", "")),
        )
        retained = [piece for piece in session["pieces"] if piece["kept"]]
        return PlannedSession(
            article, [self.plan_piece(n, each, session) for n, each in enumerate(retained, number + 1)]
        )

    def plan_speaker(self, speaker: ReportData) -> dict[str, str]:
        return {
            "name": speaker["name"] if speaker["agreed"] else "",
            "role": self.mask(speaker["role"]) or self.placeholders.speaker,
            **({"profile": speaker["profile"]} if speaker["agreed"] and speaker.get("profile") else {}),
        }

    def plan_piece(self, number: int, piece: ReportData, session: ReportData) -> PlannedArticle:
        masked = self.mask(piece["text"])
        # A title may have been cut in the middle of a name, so it is taken again from the masked text.
        is_retitled = piece["variety"] != REFERENCE and masked != piece["text"]
        proposers = [each for each in session["speakers"] if each["agreed"] and each.get("key") == piece.get("by", "")]
        return self.plan_article(
            number,
            piece["key"],
            piece["variety"],
            report_pieces.extract_title(masked) if is_retitled else piece["title"],
            piece["text"],
            part=self.mask(piece["part"])[:160],
            speakers=[self.plan_speaker({**each, "profile": ""}) for each in proposers],
            topic=self.mask(piece.get("topic", "")),
            link=piece["links"][0] if piece["links"] else "",
            item=piece["item"],
            authors=piece["item"].get("author", []),
            held_on=session["date"] or None if piece["variety"] == FIELDWORK else None,
        )

    def plan_article(
        self, number: int, key: str, article_type: str, title: str, text: str, **extra: Any
    ) -> PlannedArticle:
        if article_type != REFERENCE:  # a reference cites published work, so its names are not masked
            title = self.mask(title)
            text = self.mask(text)
        return PlannedArticle(key, number, article_type, report_pieces.truncate_title(title), text, extra)

    def mask(self, text: str) -> str:
        return report_people.mask_names(text, self.masked_names, self.placeholders.somebody, kept=self.kept_names)


def _iter_speakers(report: ReportData) -> Iterator[ReportData]:
    for session in report["sessions"]:
        yield from session["speakers"]
