"""Build the report of a dot or budget vote, from the same results as its page."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Table
from boucle.together.consultations import queries
from boucle.together.consultations.budget import presentation, results
from boucle.together.consultations.budget.results import BudgetResults
from boucle.together.consultations.enums import BallotType
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import checklist, report, sections
from boucle.together.consultations.results.report import Line, Report, Section
from boucle.together.consultations.results.sections import describe_turnout


def build_budget_report(consultation: Consultation) -> Report:
    budget_results = results.compute_budget(consultation)
    participation = queries.get_public_turnout(consultation)
    is_few = budget_results.voters < consultation.minimum_cell
    source = _(
        "We know of no reporting standard for such votes. Checklist adapted from the Pabulib format. Information "
        "known to the platform is pre-filled; the rest is marked as missing."
    )
    lines = _list_checklist_lines(consultation, participation, budget_results, is_few)
    return report.build_report(
        consultation, _list_sections(consultation, participation, budget_results, is_few), source, lines
    )


def _list_sections(
    consultation: Consultation, participation: queries.PublicTurnout, budget_results: BudgetResults, is_few: bool
) -> Iterator[Section]:
    yield from sections.list_intro_sections(consultation)
    yield sections.build_turnout_section(
        consultation,
        participation,
        sections.describe_turnout(participation),
        presentation.format_ballot_count(budget_results),
    )
    if is_few:
        yield Section(_("What is selected"), sections.get_too_few_note())
    else:
        yield from _list_result_sections(consultation, budget_results)
    yield from sections.list_decision_sections(consultation)
    if not is_few:
        yield _build_recompute_section(consultation, budget_results)


def _list_result_sections(consultation: Consultation, budget_results: BudgetResults) -> Iterator[Section]:
    yield _build_winners_section(consultation, budget_results)
    yield _build_count_section(budget_results)
    group_table = presentation.build_group_table(consultation, budget_results)
    if group_table is not None:
        yield Section(_("Preferences by group"), (), sections.to_report_table(group_table))
    yield _build_rule_comparison_section(budget_results)
    yield Section(_("Certainty"), tuple(_list_robustness_paragraphs(consultation, budget_results)))


def _build_winners_section(consultation: Consultation, budget_results: BudgetResults) -> Section:
    rows = tuple(
        (f"{option.number}. {option.text}", option.votes, option.why)
        for option in (
            presentation.build_option_row(budget_results, line, has_both=False) for line in budget_results.winners
        )
    )
    paragraphs = (*sections.get_provisional_note(consultation), presentation.format_summary(budget_results))
    if not rows:
        return Section(
            _("What is selected"), (*paragraphs, _("Nothing is selected: the reasons are below, line by line."))
        )
    return Section(_("What is selected"), paragraphs, Table("", (_("Line"), _("Votes"), _("Why")), rows))


def _build_count_section(budget_results: BudgetResults) -> Section:
    options = [presentation.build_option_row(budget_results, line, has_both=False) for line in budget_results.lines]
    rows = tuple((f"{option.number}. {option.text}", option.votes, option.why) for option in options)
    rule = presentation.get_rule_label(budget_results.declared_rule)
    caption = _("Under the set rule: %(rule)s. Most votes first.") % {"rule": rule}
    return Section(_("Count and reasons"), (), Table(caption, (_("Line"), _("Votes"), _("Why")), rows))


def _build_rule_comparison_section(budget_results: BudgetResults) -> Section:
    rules = presentation.list_rule_summaries(budget_results)
    head = (_("Line"), *(_format_rule_heading(name, is_official) for name, is_official, _spent, _satisfied in rules))
    rows = [
        (option.text, *(_("selected") if wins else _("not selected") for wins in option.wins))
        for option in presentation.list_wins_by_rule(budget_results)
    ]
    if budget_results.has_money:
        rows.append((_("Amount allocated"), *(spent for _name, _counts, spent, _satisfied in rules)))
    rows.append((_("People who get something that they wanted"), *(satisfied for *_others, satisfied in rules)))
    message = _("One rule was written before the first vote, and it alone decides. The others show what it favours.")
    table = Table(_("Lines selected by at least one rule."), head, tuple(rows))
    return Section(_("The same ballots, other rules"), (message,), table)


def _format_rule_heading(rule: str, is_official: bool) -> str:
    return _("%(rule)s (the set rule)") % {"rule": rule} if is_official else rule


def _list_robustness_paragraphs(consultation: Consultation, budget_results: BudgetResults) -> Iterator[str]:
    unanimous = [line for line in budget_results.winners if len(line.winning_rules) == len(budget_results.rules)]
    message = ngettext(
        "%(same)s of the %(count)s selected line is selected by every rule: here the choice of rule changes nothing.",
        "%(same)s of the %(count)s selected lines are selected by every rule: here the choice of rule changes nothing.",
        len(budget_results.winners),
    )
    if budget_results.winners:
        yield message % formatting.format_integers(same=len(unanimous), count=len(budget_results.winners))
    yield sections.get_full_count_note()
    yield from sections.get_receipts_note(consultation)


def _build_recompute_section(consultation: Consultation, budget_results: BudgetResults) -> Section:
    message = _("The anonymous ballots and the program give the same winners on your computer, for the same reasons.")
    files = ((_("Ballots, Pabulib (.pb)"), "ballots_pb"), (_("Ballots, CSV"), "ballots_csv"))
    return sections.build_recompute_section(
        consultation, files, message, command=results.build_recompute_command(consultation, budget_results)
    )


def _list_checklist_lines(
    consultation: Consultation, participation: queries.PublicTurnout, budget_results: BudgetResults, is_few: bool
) -> Iterator[Line]:
    yield from checklist.list_question_and_method_lines(consultation)
    yield from _list_option_lines(consultation, budget_results)
    yield from checklist.list_people_lines(consultation, participation)
    yield checklist.build_dates_line(consultation)
    yield from _list_rule_lines(consultation, budget_results)
    yield from _list_ballot_lines(participation, budget_results)
    if not is_few:
        yield Line(_("Results"), presentation.format_summary(budget_results))
        yield Line(_("Result under other rules"), _format_rule_differences(budget_results))
    yield from checklist.list_suppression_lines(consultation)
    yield checklist.build_protocol_deviations_line()
    yield from checklist.list_limitations_and_data_lines(
        _("Anonymous ballots, the rule, and the command that counts them.")
    )


def _list_option_lines(consultation: Consultation, budget_results: BudgetResults) -> Iterator[Line]:
    yield Line(_("Origin and selection of the lines"), key="origins")
    yield Line(_("Number of lines"), formatting.format_integer(len(budget_results.box.options)))
    yield Line(
        _("Lines set aside by moderation"),
        formatting.format_integer(consultation.items.filter(is_withdrawn=True).count()),
    )
    if budget_results.has_money:
        yield Line(_("Who estimated the costs and checked feasibility"), key="costs")


def _list_rule_lines(consultation: Consultation, budget_results: BudgetResults) -> Iterator[Line]:
    yield checklist.build_rule_line(consultation)
    yield Line(_("The ballot"), str(BallotType(consultation.rule["ballot"]).label))
    yield Line(_("Selection rule"), presentation.get_rule_label(budget_results.declared_rule))
    ties = _("More points, then more people, then the lower cost, then the smaller number of the line.")
    yield Line(_("How ties are broken"), ties)
    threshold_note = _("At least %(count)s votes.") % {"count": formatting.format_integer(budget_results.threshold)}
    yield Line(_("Thresholds"), threshold_note if budget_results.threshold else _("No threshold."))
    pairs = ", ".join(f"{first} – {other}" for first, other in budget_results.incompatible)
    yield Line(_("Incompatible lines"), pairs or _("No such lines."))


def _list_ballot_lines(participation: queries.PublicTurnout, budget_results: BudgetResults) -> Iterator[Line]:
    yield Line(_("Turnout"), describe_turnout(participation))
    yield Line(_("Paper and online in one count"), presentation.format_ballot_count(budget_results))
    paper_note = "" if budget_results.box.paper_count else _("No paper ballots.")
    yield Line(_("Who entered the paper ballots, and who checked them"), paper_note)
    yield Line(_("One person, one ballot"), _("One code, one ballot; it can be changed until the close."))


def _format_rule_differences(budget_results: BudgetResults) -> str:
    differing = [option for option in presentation.list_wins_by_rule(budget_results) if len(set(option.wins)) > 1]
    if not differing:
        return _("The same lines, by each of the rules that were compared.")
    return _("They do not agree on: %(lines)s") % {"lines": _("; ").join(option.text for option in differing)}
