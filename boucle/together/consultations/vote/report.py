"""Report of a vote or straw poll, built from the same counts as its page."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Table
from boucle.together.consultations import queries
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import checklist, report, sections
from boucle.together.consultations.results.report import Line, Report, Section
from boucle.together.consultations.results.sections import describe_turnout
from boucle.together.consultations.vote import charts, results
from boucle.together.consultations.vote.charts import VoteSummary


def build_vote_report(consultation: Consultation) -> Report:
    cast = results.list_cast_votes(consultation)
    too_few = len(cast) < consultation.minimum_cell
    summaries = (
        []
        if too_few
        else [charts.summarize_vote(consultation, result) for result in results.compute_results(consultation, cast)]
    )
    turnout = queries.get_public_turnout(consultation)
    paper_count = sum(cast_vote.is_paper for cast_vote in cast)
    source = _(
        "We know of no reporting standard for such votes. Checklist based on the questions any count must answer: who"
        " votes, how secretly, under which rule. Information known to the platform is pre-filled; the rest is marked "
        "as missing."
    )
    lines = _list_checklist_lines(consultation, turnout, summaries, paper_count)
    return report.build_report(consultation, _build_sections(consultation, turnout, summaries, too_few), source, lines)


def _build_sections(
    consultation: Consultation, turnout: queries.PublicTurnout, summaries: list[VoteSummary], too_few: bool
) -> Iterator[Section]:
    yield from sections.list_intro_sections(consultation)
    yield sections.build_turnout_section(consultation, turnout)
    if too_few:
        yield Section(_("Results"), sections.get_too_few_note())
    elif not summaries:
        yield Section(_("Results"), (_("Nothing was put to the vote."),))
    for summary in summaries:
        yield from _build_question_sections(consultation, summary)
    if summaries:
        yield Section(_("Certainty"), (sections.get_full_count_note(), *sections.get_receipts_note(consultation)))
    yield from sections.list_decision_sections(consultation)
    if not too_few:
        yield _build_recompute_section(consultation)


def _build_question_sections(consultation: Consultation, summary: VoteSummary) -> Iterator[Section]:
    sentences = (
        *report.split_paragraphs(summary.detail),
        *sections.get_provisional_note(consultation),
        f"{summary.verdict}. {summary.why}",
    )
    table = sections.to_report_table(summary.figure.table)
    yield Section(
        _format_title(summary, summary.text), (*sentences, summary.quorum) if summary.quorum else sentences, table
    )
    if summary.rules:
        head = (_("Rule"), _("Result"), _("Why"))
        rows = tuple(
            (
                _get_rule_label(rule_verdict),
                _("Proposal adopted") if rule_verdict.passes else _("Proposal rejected"),
                rule_verdict.why,
            )
            for rule_verdict in summary.rules
        )
        yield Section(_format_title(summary, _("The same votes by three rules")), (), Table("", head, rows))
    if summary.groups_table is not None:
        yield Section(
            _format_title(summary, _("Votes, group by group")), (), sections.to_report_table(summary.groups_table)
        )


def _format_title(summary: VoteSummary, title: str) -> str:
    return f"{summary.number}. {title}"


def _get_rule_label(rule_verdict: charts.RuleVerdict) -> str:
    return _("%(rule)s (the set rule)") % {"rule": rule_verdict.name} if rule_verdict.is_binding else rule_verdict.name


def _build_recompute_section(consultation: Consultation) -> Section:
    text = _(
        "One line of the file is one ballot, one column is one question: 1 is yes, 0 neither, -1 no; of a choice, the "
        "places of what was chosen, from 0. Add each column up in any spreadsheet: the totals are those of this "
        "report."
    )
    return sections.build_recompute_section(consultation, ((_("Ballots, CSV"), "ballots_csv"),), text)


def _list_checklist_lines(
    consultation: Consultation, turnout: queries.PublicTurnout, summaries: list[VoteSummary], paper_count: int
) -> Iterator[Line]:
    yield from checklist.list_question_and_method_lines(consultation)
    yield Line(_("Who wrote the question, and what was read before voting"), key="question")
    yield from checklist.list_people_lines(consultation, turnout)
    yield checklist.build_dates_line(consultation)
    yield from _list_secrecy_lines(turnout, paper_count)
    yield from _list_rule_lines(consultation, turnout)
    for summary in summaries:
        verdict = f"{_('“%(text)s”') % {'text': summary.text}} {summary.verdict}. {summary.why}"
        yield Line(_("Result, question %(number)s") % {"number": summary.number}, f"{verdict} {summary.quorum}".strip())
    yield from checklist.list_suppression_lines(consultation)
    yield checklist.build_protocol_deviations_line()
    yield from checklist.list_limitations_and_data_lines(
        _("Ballots without names, the rule, and the list of receipts.")
    )


def _list_secrecy_lines(turnout: queries.PublicTurnout, paper_count: int) -> Iterator[Line]:
    yield Line(_("Turnout"), describe_turnout(turnout))
    yield Line(_("One person, one ballot"), _("One code, one ballot; it can be changed until the close."))
    receipt = _(
        "Each ballot has a receipt, published at the close: it proves that the ballot was counted, not what it says."
    )
    yield Line(_("Receipt"), receipt)
    entered = _("%(count)s, entered by the facilitator.") % {"count": formatting.format_integer(paper_count)}
    yield Line(_("Ballots on paper"), entered if paper_count else _("No paper ballots."))
    yield Line(_("Who observed the count"), key="observers")


def _list_rule_lines(consultation: Consultation, turnout: queries.PublicTurnout) -> Iterator[Line]:
    yield checklist.build_rule_line(consultation)
    needed = queries.compute_quorum(consultation, turnout.respondents, queries.count_electorate(consultation)).needed
    quorum = _("%(count)s people must vote; abstentions count.") % {"count": formatting.format_integer(needed)}
    yield Line(_("Quorum"), quorum if needed else _("No quorum."))
    abstention = _("Whoever says neither yes nor no counts for the quorum, and not for the majority.")
    yield Line(_("Abstention"), abstention)
    yield Line(_("How ties are broken"), _("They are not: a tie adopts nothing."))
