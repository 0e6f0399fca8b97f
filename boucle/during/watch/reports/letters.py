"""A signed report leaves by mail. Whoever reads only the mail knows its sentences, and the figures that moved."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings
from django.db import transaction
from django.db.models import F, Q
from django.urls import reverse
from django.utils import translation

from boucle.during.watch import queries, rules
from boucle.during.watch.models import Reader, SituationReport
from boucle.during.watch.reports import figures, finding, readers, sections
from boucle.foundation.accounts.models import User
from boucle.foundation.documents import engine as documents
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages import queries as letters
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter


@dataclass(frozen=True)
class Delivery:
    reader: Reader
    email: Letter


def list_deliveries(report: SituationReport) -> list[Delivery]:
    """The readers to whom the report was emailed, each with that email."""
    by_key = {_key(report, reader): reader for reader in readers.select_readers(report.room.situation.territory)}
    emails = Letter.objects.in_bulk(list(by_key), field_name="dedupe")
    return [Delivery(reader, emails[key]) for key, reader in by_key.items() if key in emails]


def count_delivery_states(reports: Sequence[SituationReport]) -> list[dict[str, int]]:
    """For each report, how many of its emails are in each delivery state; one query."""
    counts: dict[str, Counter[str]] = {str(report.uid): Counter() for report in reports}
    keys = Q(*(Q(dedupe__startswith=f"report:{uid}:") for uid in counts), Q(pk__in=[]), _connector=Q.OR)
    for email in Letter.objects.filter(keys).defer("once", "context"):
        counts[email.dedupe.split(":")[1]][email.delivery_state.value] += 1
    return [dict(count) for count in counts.values()]


def _key(report: SituationReport, reader: Reader) -> str:
    return f"report:{report.uid}:{reader.pk}"


def select_unsent(report: SituationReport) -> list[Reader]:
    """Readers to whom it was not written yet: some came to the list after it left."""
    found = readers.select_recipients(report.room, is_exercise=queries.is_exercise(report.room))
    by_key = {_key(report, reader): reader for reader in found}
    known = set(Letter.objects.filter(dedupe__in=list(by_key)).values_list("dedupe", flat=True))
    return [reader for key, reader in by_key.items() if key not in known]


@transaction.atomic
def send_report(*, report: SituationReport, user: User) -> int:
    """Gives to how many more people it leaves: pressed twice, nobody gets it twice."""
    rules.check_tell(report.room, user)
    if report.signed_at is None:
        return 0
    unsent = select_unsent(report)
    with translation.override(settings.LANGUAGE_CODE):
        words = write_letter(report)
        for reader in unsent:
            link = readers.make_token(reader, report)
            messages.send(
                template=Template.SITUATION_REPORT,
                dedupe=_key(report, reader),
                contact=reader.contact,
                once={
                    **words,
                    "path": reverse("watch:read_report", args=[link]),
                    "pdf_path": reverse("watch:read_report_file", args=[link, "pdf"]),
                    "leave_path": reverse("watch:leave_reports", args=[link]),
                },
                language=settings.LANGUAGE_CODE,
            )
    readers.renew_readers(Reader.objects.filter(pk__in=[reader.pk for reader in unsent]))
    SituationReport.objects.filter(pk=report.pk).update(sent_to=F("sent_to") + len(unsent))
    return len(unsent)


def write_letter(report: SituationReport) -> dict[str, object]:
    """What the text of the letter names."""
    situation = report.room.situation
    last = finding.find_last(report.room, report)
    moved = figures.list_moved(figures.compare_figures(report, last))
    sentences = sections.read_sentences(report)
    return {
        "number": report.number,
        "situation": situation.name,
        "place": situation.territory.name,
        "is_trial": queries.is_exercise(report.room),
        "moment": letters.say_moment(report.to_at),
        "next": letters.say_moment(report.next_at) if report.next_at else "",
        "sections": [
            {"title": str(section.title), "text": write_plain(sentences[section.name].text)}
            for section in sections.SECTIONS
            if sentences[section.name].text
        ],
        "figures": [{"label": row.full_label, "value": row.value, "change": row.change} for row in moved],
        "compared_with": last.number if last else 0,
    }


def write_plain(text: str) -> str:
    """Markdown as lines that a mail can hold."""
    lines = (documents.plain(line) for line in text.split("\n"))
    marked = zip(text.split("\n"), lines, strict=True)
    return "\n".join(f"- {line}" if raw.lstrip().startswith(("- ", "* ")) else line for raw, line in marked)
