"""Email a signed report. The email holds its texts and the figures that changed."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings
from django.db import transaction
from django.db.models import F, Q
from django.urls import reverse

from boucle.during.crisis import queries, rules
from boucle.during.crisis.models import Reader, SituationReport
from boucle.during.crisis.phases.queries import describe_phase
from boucle.during.crisis.reports import comparison, sections
from boucle.during.crisis.reports import queries as reports_queries
from boucle.during.crisis.reports.actions import readers
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail


@dataclass(frozen=True)
class Delivery:
    reader: Reader
    email: OutgoingEmail


def list_deliveries(report: SituationReport) -> list[Delivery]:
    by_key = {
        _build_dedupe_key(report, reader): reader for reader in readers.select_readers(report.room.situation.territory)
    }
    emails = OutgoingEmail.objects.in_bulk(list(by_key), field_name="dedupe")
    return [Delivery(reader, emails[key]) for key, reader in by_key.items() if key in emails]


def count_delivery_states(reports: Sequence[SituationReport]) -> list[dict[str, int]]:
    """Return, for each report in order, {delivery state: number of emails}."""
    counts: dict[str, Counter[str]] = {str(report.uid): Counter() for report in reports}
    keys = Q(*(Q(dedupe__startswith=f"report:{uid}:") for uid in counts), Q(pk__in=[]), _connector=Q.OR)
    for email in OutgoingEmail.objects.filter(keys).defer("once", "context"):
        counts[email.dedupe.split(":")[1]][email.delivery_state.value] += 1
    return [dict(count) for count in counts.values()]


def _build_dedupe_key(report: SituationReport, reader: Reader) -> str:
    return f"report:{report.uid}:{reader.pk}"


def list_unsent_readers(report: SituationReport) -> list[Reader]:
    found = readers.select_recipients(report.room, is_exercise=queries.is_exercise(report.room))
    by_key = {_build_dedupe_key(report, reader): reader for reader in found}
    known = set(OutgoingEmail.objects.filter(dedupe__in=list(by_key)).values_list("dedupe", flat=True))
    return [reader for key, reader in by_key.items() if key not in known]


@transaction.atomic
def send_report(*, report: SituationReport, user: User) -> int:
    """Queue the emails and return how many are new; nobody gets the report twice."""
    rules.check_publish(report.room, user)
    if report.signed_at is None:
        return 0
    unsent = list_unsent_readers(report)
    with site_language():
        context = _build_email_context(report)
        for reader in unsent:
            token = readers.sign_token(reader, report)
            messages_actions.notify(
                to=[reader.contact],
                key=_build_dedupe_key(report, reader),
                email=messages_actions.Email(
                    template=Template.SITUATION_REPORT,
                    context={"territory_id": reader.territory_id},
                    once={
                        **context,
                        "path": reverse("crisis:read_report", args=[token]),
                        "pdf_path": reverse("crisis:read_report_file", args=[token, "pdf"]),
                        "leave_path": reverse("crisis:unsubscribe_reports", args=[token]),
                    },
                    language=settings.LANGUAGE_CODE,
                    is_key_personal=True,
                ),
            )
    readers.extend_retention(Reader.objects.filter(pk__in=[reader.pk for reader in unsent]))
    SituationReport.objects.filter(pk=report.pk).update(sent_to=F("sent_to") + len(unsent))
    return len(unsent)


def _build_email_context(report: SituationReport) -> dict[str, object]:
    situation = report.room.situation
    last = reports_queries.find_last_signed(report.room, report)
    rows = comparison.compare_figures(report, last)
    section_texts = sections.load_texts(report)
    return {
        "number": report.number,
        "situation": situation.name,
        "place": situation.territory.name,
        "is_trial": queries.is_exercise(report.room),
        "moment": formatting.format_datetime(report.to_at),
        "phase": describe_phase(report.room, report.to_at),
        "next": formatting.format_datetime(report.next_at) if report.next_at else "",
        "sections": [
            {"title": str(section.title), "text": markdown_to_text(section_texts[section.name].text)}
            for section in sections.SECTIONS
            if section_texts[section.name].text
        ],
        "people": _serialize_rows(comparison.list_people_figures(rows)),
        "figures": _serialize_rows(comparison.list_highlights(rows)),
        "compared_with": last.number if last else 0,
    }


def _serialize_rows(rows: list[comparison.ComparedFigure]) -> list[dict[str, str]]:
    return [{"label": row.full_label, "value": row.value, "change": row.change} for row in rows]


def markdown_to_text(text: str) -> str:
    lines = (documents_engine.to_plain_text(line) for line in text.split("\n"))
    marked = zip(text.split("\n"), lines, strict=True)
    return "\n".join(f"- {line}" if raw.lstrip().startswith(("- ", "* ")) else line for raw, line in marked)
