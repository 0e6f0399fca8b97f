"""Report sections shared by all methods: question, rule, turnout, decision and recomputation."""

from collections.abc import Iterator, Sequence

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Table
from boucle.foundation.figures.engine import figure
from boucle.together.consultations import queries
from boucle.together.consultations.decisions import queries as decisions_queries
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import report
from boucle.together.consultations.results.report import File, Section
from boucle.together.consultations.setup import rule_text


def list_intro_sections(consultation: Consultation, questions: Table | None = None) -> Iterator[Section]:
    yield Section(_("Questions asked"), report.split_paragraphs(consultation.contribution.text), questions)
    yield Section(_("The rule"), (*rule_text.describe_rule(consultation), _describe_rule_lock(consultation)))


def _describe_rule_lock(consultation: Consultation) -> str:
    values = {"day": report.format_date(consultation.rule_locked_at), "hash": consultation.rule_hash}
    return _("Locked on %(day)s, before the first answer. Hash (SHA-256): %(hash)s") % values


def build_turnout_section(consultation: Consultation, turnout: queries.PublicTurnout, *sentences: str) -> Section:
    head = (_("Family"), _("Population"), pgettext("column", "Invited"), _("Have answered"))
    rows = [_build_group_row(group, turnout.invited > 0) for group in turnout.groups]
    rows.append(
        (
            _("Everybody"),
            _format_optional_count(turnout.population),
            _format_optional_count(turnout.invited or None),
            _format_optional_count(turnout.respondents),
        )
    )
    return Section(
        _("Who took part"),
        sentences or (describe_turnout(turnout),),
        Table(_build_groups_caption(consultation, turnout), head, tuple(rows)),
    )


def _build_group_row(group: queries.PublicGroup, is_panel: bool) -> tuple[str, ...]:
    count = group.answered
    answered = _format_optional_count(count) if isinstance(count, int) else count or _("hidden")
    return (
        group.group.name,
        _format_optional_count(group.group.population),
        _format_optional_count(group.invited if is_panel else None),
        answered,
    )


def _format_optional_count(count: int | None) -> str:
    return "–" if count is None else formatting.format_integer(count)


def _build_groups_caption(consultation: Consultation, turnout: queries.PublicTurnout) -> str:
    if not turnout.groups:
        return ""
    message = _("By group of participants.")
    if turnout.hidden:
        message += " " + _("Hidden: fewer than %(minimum)s answers.") % {"minimum": consultation.minimum_cell}
    return message


def describe_turnout(turnout: queries.PublicTurnout) -> str:
    people = ngettext("%(count)s person took part", "%(count)s people took part", turnout.respondents)
    values = {"people": people % {"count": formatting.format_integer(turnout.respondents)}}
    if turnout.share is not None:
        values |= {
            "invited": formatting.format_integer(turnout.invited),
            "share": formatting.format_percentage(turnout.share),
        }
        return _("%(people)s, of %(invited)s invited: %(share)s.") % values
    if turnout.population:
        values |= {
            "population": formatting.format_integer(turnout.population),
            "share": formatting.format_small_percentage(turnout.respondents / turnout.population),
        }
        return _("%(people)s, of %(population)s concerned: %(share)s.") % values
    return f"{values['people']}."


def get_full_count_note() -> str:
    return _("This is a count, not a sample: nothing is estimated. Non-voters are not included.")


def get_receipts_note(consultation: Consultation) -> tuple[str, ...]:
    message = _("Each ballot has a receipt, and the list is published: anybody can find theirs or report it missing.")
    return (message,) if consultation.is_over else ()


def get_provisional_note(consultation: Consultation) -> tuple[str, ...]:
    return () if consultation.is_over else (_("Provisional: voting is still open."),)


def get_too_few_note() -> tuple[str, ...]:
    return (_("So few people answered that any figure would be somebody's answer: none is given."),)


def to_report_table(table: figure.Table) -> Table:
    rows = tuple(tuple(str(cell) for cell in line) for line in table.rows)
    return Table(table.caption, tuple(str(cell) for cell in table.head), rows)


def list_decision_sections(consultation: Consultation) -> Iterator[Section]:
    decision = decisions_queries.find_decision(consultation)
    if decision is None:
        return
    outcomes = decisions_queries.list_outcomes(consultation)
    rows = [
        (outcome.item.text, _("selected") if outcome.is_kept else _("not selected"), outcome.reason)
        for outcome in outcomes
    ]
    values = {"day": report.format_date(decision.decided_at), "review": formatting.format_date(decision.review_on)}
    dates = _("Decided on %(day)s; review on %(review)s.") % values
    table = Table("", (_("Proposal"), _("Decision"), _("Reason")), tuple(rows)) if rows else None
    yield Section(_("Decision"), (*report.split_paragraphs(decision.text), dates), table)


def build_recompute_section(
    consultation: Consultation, files: Sequence[tuple[str, str]], *sentences: str, command: str = ""
) -> Section:
    """Build the report section that lists the downloads needed to recompute the results.

    These are `files`, given as (label, URL name) pairs, plus the rule and any receipts.
    """
    listed = [*files, (_("Exact text of the rule"), "rule_json")]
    if consultation.is_over and consultation.rounds.filter(sheets__is_sent=True).exists():
        listed.append((_("The receipts: is my ballot in the count?"), "receipts_json"))
    downloads = tuple(
        File(name, reverse(f"consultations:{url_name}", args=[consultation.contribution.reference]))
        for name, url_name in listed
    )
    return Section(_("Recompute"), sentences, command=command, files=downloads)
