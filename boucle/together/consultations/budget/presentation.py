"""Present budget results: summary, chart data, and an explanation of each option's outcome."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Table
from boucle.foundation.figures.engine.stacks import StackedBarChart
from boucle.together.consultations.budget import results
from boucle.together.consultations.engine import allocation
from boucle.together.consultations.engine.allocation import Reason
from boucle.together.consultations.models import Consultation, Group

WINNER_STYLES, LOSER_STYLES = ("f-loop", "f-blue"), ("f-soft", "f-line")  # online, then paper


@dataclass(frozen=True)
class OptionRow:
    number: int
    text: str
    why: str
    votes: str
    parents: list[str]
    is_winner: bool
    shares: list[float]  # online points, then paper points, each as a share of the top option's total
    styles: tuple[str, str]


@dataclass(frozen=True)
class ComparedOption:
    text: str
    wins: list[bool]


def get_rule_label(rule: str) -> str:
    return {
        results.TOP_VOTED: _("Most votes"),
        results.GREEDY: _("By votes, skipping what exceeds the budget"),
        results.NO_SKIP: _("By votes, until the budget is first exceeded"),
        results.EQUAL_SHARES: _("Equal shares"),
    }[rule]


def format_summary(budget_results: results.BudgetResults) -> str:
    template = ngettext(
        "%(count)s of %(total)s lines selected.", "%(count)s of %(total)s lines selected.", len(budget_results.winners)
    )
    if budget_results.has_money:
        template = ngettext(
            "%(count)s of %(total)s projects selected.",
            "%(count)s of %(total)s projects selected.",
            len(budget_results.winners),
        )
    parts = [template % formatting.format_integers(count=len(budget_results.winners), total=len(budget_results.lines))]
    if budget_results.tied:
        parts.append(_format_ties(budget_results))
    parts.append(format_ballot_count(budget_results))
    if budget_results.has_money:
        spent = _("%(spent)s allocated of %(budget)s.")
        parts.append(
            spent
            % {
                "spent": formatting.format_euros(budget_results.spent),
                "budget": formatting.format_euros(budget_results.budget),
            }
        )
    return " ".join(parts)


def _format_ties(budget_results: results.BudgetResults) -> str:
    names = formatting.join_names([_("“%(text)s”") % {"text": line.item.text} for line in budget_results.tied])
    message = ngettext(
        "%(names)s are tied, and there is room for %(count)s of them: the votes do not choose.",
        "%(names)s are tied, and there is room for %(count)s of them: the votes do not choose.",
        budget_results.places_left,
    )
    return message % {"names": names, "count": formatting.format_integer(budget_results.places_left)}


def format_ballot_count(budget_results: results.BudgetResults) -> str:
    ballots = ngettext("%(count)s ballot", "%(count)s ballots", budget_results.voters) % {
        "count": formatting.format_integer(budget_results.voters)
    }
    if not budget_results.box.paper_count:
        return f"{ballots}."
    values = {
        "ballots": ballots,
        "online": formatting.format_integer(budget_results.box.online_count),
        "paper": formatting.format_integer(budget_results.box.paper_count),
    }
    sentence = _("%(ballots)s in one count: %(online)s online, %(paper)s on paper.") % values
    caveat = _(
        "Paper ballots entered as totals: %(count)d. The totals are exact. These ballots are reconstructed in the"
        " downloads, so the comparison with other rules and the numbers of people are approximate."
    )
    from_totals = budget_results.box.from_totals
    return f"{sentence} {caveat % {'count': from_totals}}" if from_totals else sentence


def build_option_row(budget_results: results.BudgetResults, line: results.OptionResult, has_both: bool) -> OptionRow:
    """Format an option's result. With `has_both`, its bar is split into online and paper votes."""
    top_points = max((option.reason.points for option in budget_results.lines), default=0) or 1
    paper = line.on_paper if has_both else 0
    return OptionRow(
        number=line.item.number,
        text=line.item.text,
        why=_("Tied, with %(votes)s: the decision will settle it.") % {"votes": _format_votes(line.reason)}
        if line.is_tied
        else _explain_reason(budget_results, line.reason),
        votes=_format_votes(line.reason),
        parents=[parent.text for parent in line.item.parents.all()],
        is_winner=line.is_winner,
        shares=[(line.reason.points - paper) / top_points, paper / top_points],
        styles=WINNER_STYLES if line.is_winner else LOSER_STYLES,
    )


def _format_votes(reason: Reason) -> str:
    people = formatting.format_people_count(reason.votes)
    if reason.points == reason.votes:
        return people
    points = ngettext("%(count)s point", "%(count)s points", reason.points) % {
        "count": formatting.format_integer(reason.points)
    }
    return _("%(points)s from %(people)s") % {"points": points, "people": people}


def _explain_reason(budget_results: results.BudgetResults, reason: Reason) -> str:
    amount = formatting.format_euros if budget_results.has_money else formatting.format_integer
    paid = reason.paid_most or 0
    values = {
        "place": reason.place,
        "votes": _format_votes(reason),
        "cost": amount(reason.cost),
        "left": amount(reason.left_before or 0),
        "threshold": formatting.format_integer(reason.threshold or 0),
        "points": formatting.format_integer(reason.points),
        "supporters": formatting.format_integer(reason.supporters or 0),
        "paid": formatting.format_euros(paid, with_cents=True)
        if budget_results.has_money
        else formatting.format_decimal(paid),
        "have": amount(reason.supporters_have or 0),
        "winners": formatting.format_integer(budget_results.budget),
        "budget": amount(budget_results.budget),
        "other": budget_results.item(reason.because).text if reason.because else "",
    }
    message = _get_reason_messages(budget_results.has_money)[_get_reason_key(budget_results, reason)] % values
    return f"{message} {_explain_tie(budget_results, reason)}".strip()


def _get_reason_key(budget_results: results.BudgetResults, reason: Reason) -> str:
    is_shared = reason.reason == allocation.FUNDED and budget_results.declared_rule == results.EQUAL_SHARES
    return "shared" if is_shared else reason.reason


def _get_reason_messages(has_money: bool) -> dict[str, str]:
    templates = {
        allocation.FUNDED: _(
            "Selected: number %(place)s by votes, with %(votes)s. It costs %(cost)s, with %(left)s available."
        ),
        "shared": _("Selected: its %(supporters)s supporters share the cost, at most %(paid)s each."),
        allocation.COMPLETED: _(
            "Selected with the remainder after equal shares: number %(place)s by votes, with %(votes)s."
        ),
        allocation.NO_VOTES: _("Not selected: nobody voted for it."),
        allocation.BELOW_THRESHOLD: _("Not selected: %(points)s, and the rule requires at least %(threshold)s."),
        allocation.OVER_BUDGET: _("Not selected: it costs %(cost)s, more than the whole budget of %(budget)s."),
        allocation.OVER_LEFT: _("Not selected: number %(place)s by votes; it costs %(cost)s, and %(left)s remained."),
        allocation.STOPPED: _("Not selected: the list stopped earlier, at “%(other)s”, which exceeded the budget."),
        allocation.INCOMPATIBLE: _("Not selected: it is incompatible with “%(other)s”, which ranked higher."),
        allocation.SHORT: _("Not selected: its supporters had %(have)s left between them, and it costs %(cost)s."),
    }
    if not has_money:
        templates |= {
            allocation.FUNDED: _("Selected: number %(place)s, with %(votes)s."),
            allocation.OVER_LEFT: _("Not selected: number %(place)s, with %(votes)s; %(winners)s are selected."),
            allocation.OVER_BUDGET: _("Not selected: no line can be selected."),
        }
    return templates


def _explain_tie(budget_results: results.BudgetResults, reason: Reason) -> str:
    if reason.reason != allocation.OVER_LEFT or not reason.points:
        return ""
    equal = [line for line in budget_results.winners if line.reason.points == reason.points]
    if not equal:
        return ""
    message = _(
        "As many points as “%(other)s”: the number of people decides, then the cost, then the number of the line."
    )
    return message % {"other": equal[-1].item.text}


def build_paper_online_legend(budget_results: results.BudgetResults, minimum: int) -> StackedBarChart | None:
    """Return the chart legend, or None if there are too few paper or online ballots to show them separately."""
    if min(budget_results.box.paper_count, budget_results.box.online_count) < minimum:
        return None
    return StackedBarChart(
        [],
        (_("selected, online"), _("selected, on paper"), _("others, online"), _("others, on paper")),
        WINNER_STYLES + LOSER_STYLES,
    )


def list_wins_by_rule(budget_results: results.BudgetResults) -> list[ComparedOption]:
    """Return the options that win under at least one rule. Each has one flag per rule, saying whether it wins."""
    return [
        ComparedOption(
            f"{line.item.number}. {line.item.text}", [rule in line.winning_rules for rule in budget_results.rules]
        )
        for line in budget_results.lines
        if line.winning_rules
    ]


def list_rule_summaries(budget_results: results.BudgetResults) -> list[tuple[str, bool, str, str]]:
    """Return (label, whether it is the official rule, amount spent, share of satisfied voters) for each rule."""
    return [
        (
            get_rule_label(rule),
            rule == budget_results.declared_rule,
            formatting.format_euros(results.sum_spent(budget_results, rule)),
            formatting.format_percentage(results.count_satisfied_voters(budget_results, rule) / budget_results.voters)
            if budget_results.voters
            else "–",
        )
        for rule in budget_results.rules
    ]


def build_group_table(consultation: Consultation, budget_results: results.BudgetResults) -> Table | None:
    groups = results.count_group_votes(consultation, budget_results.box)
    if not groups or not budget_results.winners:
        return None
    names = {group.pk: group.name for group in Group.objects.filter(consultation=consultation)}
    head = [
        _("Line"),
        *(names.get(group_votes.group_id or 0, _("Without a stakeholder group")) for group_votes in groups),
    ]
    rows = [
        (line.item.text, *(_format_group_votes(group_votes, str(line.item.number)) for group_votes in groups))
        for line in budget_results.winners
    ]
    caption = _("People who voted for it, of those of their group who voted. Hidden: fewer than %(minimum)s people.")
    return Table(caption % {"minimum": consultation.minimum_cell}, head, rows)


def _format_group_votes(group_votes: results.GroupVotes, number: str) -> str:
    if group_votes.supporters is None or group_votes.voters is None:
        return _("hidden")
    values = formatting.format_integers(count=group_votes.supporters.get(number, 0), total=group_votes.voters)
    return _("%(count)s of %(total)s") % values
