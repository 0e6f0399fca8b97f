"""Build the report of a consent process, from its first version to its result."""

from collections import Counter
from collections.abc import Iterator

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Table
from boucle.together.consultations import queries
from boucle.together.consultations.consent import process
from boucle.together.consultations.consent.process import ConsentResult, NumberedRemark, ProposalHistory
from boucle.together.consultations.decisions import queries as decisions_queries
from boucle.together.consultations.enums import ConsentStep, ObjectionOutcome
from boucle.together.consultations.models import Consultation, Objection, Remark
from boucle.together.consultations.results import checklist, report, sections
from boucle.together.consultations.results.report import Line, Report, Section
from boucle.together.consultations.results.sections import describe_turnout


def build_consent_report(consultation: Consultation) -> Report:
    history = process.load_proposal_history(consultation)
    result = process.compute_result(consultation) if consultation.is_over else None
    participation = queries.get_public_turnout(consultation)
    source = _(
        "We know of no reporting standard for consent. Checklist adapted from the headings of ACCORD (PLoS Medicine "
        "2024, for consensus methods) and the steps of the process. Information known to the platform is pre-filled; "
        "the rest is marked as missing."
    )
    lines = _list_checklist_lines(consultation, participation, history, result)
    return report.build_report(
        consultation, _list_sections(consultation, participation, history, result), source, lines
    )


def _list_sections(
    consultation: Consultation,
    participation: queries.PublicTurnout,
    history: ProposalHistory,
    result: ConsentResult | None,
) -> Iterator[Section]:
    yield from sections.list_intro_sections(consultation)
    yield sections.build_turnout_section(consultation, participation)
    yield _build_outcome_section(consultation, result)
    yield from _list_version_sections(history)
    if history.objections:
        yield _build_objections_section(history.objections)
    if history.questions:
        yield _build_questions_section(history.questions)
    if history.reactions:
        yield _build_reactions_section(history.reactions)
    if result is not None:
        yield Section(_("Certainty"), tuple(_list_caveats(consultation, result)))
    yield from sections.list_decision_sections(consultation)
    if result is not None:
        yield _build_recompute_section(consultation, result)


def _build_outcome_section(consultation: Consultation, result: ConsentResult | None) -> Section:
    """Build the outcome section.

    The comparison of consent, consensus and majority is left out if it would reveal how a few people voted.
    """
    title = _("Results")
    if result is None:
        return Section(title, (_("The proposal is still under discussion: nothing is decided yet."),))
    paragraphs = (f"{process.format_verdict(result)}.",)
    if not result.is_shown:
        few = _("Fewer than %(minimum)s people answered: how many said what is not shown.")
        return Section(title, (*paragraphs, few % {"minimum": consultation.minimum_cell}))
    rows = tuple(
        (name, asks, _("Proposal adopted") if passes else f"{_('Proposal rejected')} : {why}")
        for name, asks, passes, why in process.list_verdicts(result)
    )
    caption = _(
        "The same answers under three rules. The consultation is decided by the first; the others show what they "
        "would have given."
    )
    counts = f"{capfirst(process.format_vote_counts(result))}."
    return Section(title, (*paragraphs, counts), Table(caption, (_("Rule"), _("It requires that"), _("Result")), rows))


def _list_version_sections(history: ProposalHistory) -> Iterator[Section]:
    for changed_version in history.versions:
        version = changed_version.version
        values = {"number": version.number, "day": report.format_date(version.created_at)}
        changed = (_("Changes: %(note)s.") % {"note": version.note.rstrip(".")},) if version.note else ()
        title = _("Version %(number)s of the proposal, %(day)s") % values
        yield Section(title, (*changed, *report.split_paragraphs(version.text)))


def _build_objections_section(remarks: list[NumberedRemark]) -> Section:
    head = (_("Who"), _("Reason"), _("What would lift it"), _("Outcome"))
    rows = tuple(_build_objection_row(remark, remark.row) for remark in remarks if isinstance(remark.row, Objection))
    return Section(_("Objections"), (), Table("", head, rows))


def _build_objection_row(remark: NumberedRemark, objection: Objection) -> tuple[str, ...]:
    against = _("against version %(number)s") % {"number": objection.version.number}
    ended = [f"{capfirst(objection.get_outcome_display())}.", objection.resolution]
    if objection.resolved_in is not None:
        ended.append(_("In version %(number)s.") % {"number": objection.resolved_in.number})
    return (
        f"{_format_author(remark)}, {against}",
        objection.reason,
        objection.amendment or "–",
        " ".join(filter(None, ended)),
    )


def _build_questions_section(remarks: list[NumberedRemark]) -> Section:
    head = (_("Who"), _("Question"), _("Answer"))
    rows = tuple(
        (_format_author(remark), remark.row.text, remark.row.answer or _("Not answered yet"))
        for remark in remarks
        if isinstance(remark.row, Remark)
    )
    return Section(_("Questions and answers"), (), Table("", head, rows))


def _build_reactions_section(remarks: list[NumberedRemark]) -> Section:
    rows = tuple((_format_author(remark), remark.row.text) for remark in remarks if isinstance(remark.row, Remark))
    return Section(_("Reactions"), (_("They are heard and not answered."),), Table("", (_("Who"), _("Reaction")), rows))


def _format_author(remark: NumberedRemark) -> str:
    return _("Participant %(number)s") % {"number": remark.number}


def _list_caveats(consultation: Consultation, result: ConsentResult) -> Iterator[str]:
    yield _("Consent asks whether anybody sees harm, not how many are in favour. Those absent did not object.")
    if result.upheld:
        yield _("An upheld objection stops the proposal, whatever the answers.")
    yield from sections.get_receipts_note(consultation)


def _build_recompute_section(consultation: Consultation, result: ConsentResult) -> Section:
    if not result.is_shown:
        return sections.build_recompute_section(
            consultation, (), _("So few people answered that their answers are in no file.")
        )
    message = _(
        "One line of the file is the answer of one person to the last question: 1 is yes, 0 “I can live with it”, -1 "
        "no. By consent it passes when no line says -1 and no objection is upheld; by consensus, when every line says "
        "1; by majority, when more lines say 1 than -1."
    )
    return sections.build_recompute_section(consultation, ((_("Answers, CSV"), "ballots_csv"),), message)


def _list_checklist_lines(
    consultation: Consultation,
    participation: queries.PublicTurnout,
    history: ProposalHistory,
    result: ConsentResult | None,
) -> Iterator[Line]:
    yield from checklist.list_question_and_method_lines(consultation)
    yield Line(_("Facilitation and conflicts of interest"), key="interests")
    yield Line(_("Who wrote the first proposal, and from what"), key="origins")
    yield from checklist.list_people_lines(consultation, participation)
    yield Line(_("Number of participants"), describe_turnout(participation))
    yield from _list_process_lines(history)
    yield from _list_rule_lines(consultation)
    yield from _list_objection_lines(history)
    if result is not None:
        yield from _list_result_lines(consultation, result)
    yield _build_review_line(consultation)
    yield from checklist.list_suppression_lines(consultation)
    yield checklist.build_protocol_deviations_line()
    yield from checklist.list_limitations_and_data_lines(
        _("Texts, objections and their outcomes, the rule, and the list of receipts.")
    )


def _list_process_lines(history: ProposalHistory) -> Iterator[Line]:
    yield Line(_("Steps of the process"), ", ".join(str(step.label) for step in ConsentStep))
    dated = [
        f"{version.version.number} : {report.format_date(version.version.created_at)}"
        for version in history.versions[::-1]
    ]
    yield Line(_("Versions of the proposal, and their dates"), _("; ").join(dated))
    answered = sum(bool(getattr(remark.row, "answer", "")) for remark in history.questions)
    counts = formatting.format_integers(questions=len(history.questions), answered=answered)
    yield Line(_("Questions of clarification"), _("%(questions)s asked, %(answered)s answered.") % counts)
    heard = _("%(count)s heard, none answered.") % {"count": formatting.format_integer(len(history.reactions))}
    yield Line(_("Reactions"), heard if history.reactions else _("No reaction."))


def _list_rule_lines(consultation: Consultation) -> Iterator[Line]:
    yield checklist.build_rule_line(consultation)
    yield Line(_("Who could object"), _("Any participant, at the objections step, under a number."))
    harm = _("A reason why the proposal would do harm, and, if its owner knows, what would lift it.")
    yield Line(_("Definition of an objection"), harm)
    yield Line(_("Who judged that an objection is upheld, and how"), key="objections")
    needed = queries.compute_quorum(consultation, 0, queries.count_electorate(consultation)).needed
    quorum_note = _("%(count)s people must answer.") % {"count": formatting.format_integer(needed)}
    yield Line(_("Quorum"), quorum_note if needed else _("No quorum."))


def _list_objection_lines(history: ProposalHistory) -> Iterator[Line]:
    outcomes = Counter(remark.row.outcome for remark in history.objections if isinstance(remark.row, Objection))
    counted = [f"{outcome.label} : {outcomes[outcome]}" for outcome in ObjectionOutcome if outcomes[outcome]]
    yield Line(_("Objections and their outcomes"), _("; ").join(counted) or _("No objection."))


def _list_result_lines(consultation: Consultation, result: ConsentResult) -> Iterator[Line]:
    hidden = _("Fewer than %(minimum)s people answered: how many said what is not shown.") % {
        "minimum": consultation.minimum_cell
    }
    counts = f"{process.format_vote_counts(result)}." if result.is_shown else hidden
    yield Line(_("Answers to the last question"), counts)
    yield Line(_("Result"), f"{process.format_verdict(result)}.")


def _build_review_line(consultation: Consultation) -> Line:
    decision = decisions_queries.find_decision(consultation)
    months = _("%(count)s months after the decision.") % {"count": consultation.rule.get("review_months", 12)}
    return Line(_("Reconsideration"), formatting.format_date(decision.review_on) if decision else months)
