"""Describe a consultation's decision rule in plain sentences."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.together.consultations.enums import BallotType, Method
from boucle.together.consultations.models import Consultation

Rule = Mapping[str, Any]

MAX_DECIMALS = 4


def describe_rule(consultation: Consultation) -> list[str]:
    sentences = list(DESCRIBE_BY_METHOD[Method(consultation.method)](consultation.rule))
    if consultation.quorum:
        sentences.append(
            _("At least %(count)s people must take part; otherwise nothing is decided.")
            % _format_count_params(consultation.quorum)
        )
    return sentences


def _format_count_params(count: float) -> dict[str, str]:
    return {"count": formatting.format_number(count, MAX_DECIMALS)}


def _format_share_params(share: float) -> dict[str, str]:
    return {"share": formatting.format_number(share * 100)}


def _describe_delphi_rule(rule: Rule) -> Iterator[str]:
    low, high = rule.get("scale", (1, 9))
    yield _("Each proposal gets a score from %(low)s to %(high)s, or “no opinion”.") % {
        "low": formatting.format_number(low, MAX_DECIMALS),
        "high": formatting.format_number(high, MAX_DECIMALS),
    }
    yield from _describe_dispersion_rule(rule.get("consensus") or {})
    yield from _describe_extra_conditions(rule)
    yield from _describe_median_thresholds(rule)
    yield from _describe_stability_rule(rule.get("stability") or {"histogram_below": 0.15})
    yield _("With fewer than %(count)s opinions there is no verdict.") % _format_count_params(
        rule.get("minimum_answers", 2)
    )
    yield _("A settled proposal is not asked again. Agreement, stability and dropouts are reported separately.")
    yield from _describe_stop_rule(rule.get("stop") or {"rounds_at_most": 3})


def _describe_stop_rule(stop: Rule) -> Iterator[str]:
    if stop.get("rounds_at_most"):
        yield ngettext(
            "There is %(count)s round at most.", "There are %(count)s rounds at most.", stop["rounds_at_most"]
        ) % _format_count_params(stop["rounds_at_most"])
    if stop.get("when_stable"):
        yield _("It stops early when all results are stable.")


def _describe_dispersion_rule(consensus: Rule) -> Iterator[str]:
    if consensus.get("iqr_at_most") is not None:
        yield _(
            "There is consensus when the middle half of the scores spans at most %(count)s points."
        ) % _format_count_params(consensus["iqr_at_most"])
    if consensus.get("sd_at_most") is not None:
        yield _("The standard deviation of the scores is at most %(count)s.") % _format_count_params(
            consensus["sd_at_most"]
        )
    if consensus.get("share_at_least") is not None:
        yield _("At least %(share)s %% give the most common score.") % _format_share_params(consensus["share_at_least"])


def _describe_extra_conditions(rule: Rule) -> Iterator[str]:
    seventy = rule.get("seventy_fifteen")
    if seventy is not None:
        shares = {
            "high_share": formatting.format_number(100 * seventy.get("in_at_least", 0.7), MAX_DECIMALS),
            "low_share": formatting.format_number(100 * seventy.get("out_below", 0.15), MAX_DECIMALS),
        }
        message = _(
            "At least %(high_share)s %% give a high score, and fewer than %(low_share)s %% a low one; or the reverse."
        )
        yield message % shares
    if rule.get("ipras"):
        yield _("The scores do not split into two camps, by the RAND/UCLA test (IPRAS).")
    if rule.get("coefficient_of_variation"):
        yield _("The coefficient of variation is %(count)s at most.") % _format_count_params(
            rule["coefficient_of_variation"]["at_most"]
        )


def _describe_median_thresholds(rule: Rule) -> Iterator[str]:
    agreement = rule.get("agreement")
    disagreement = rule.get("disagreement")
    if agreement:
        yield _("The group supports a proposal when the median score is %(count)s or more.") % _format_count_params(
            agreement["median_at_least"]
        )
    if disagreement:
        yield _("It opposes it when the median score is %(count)s or less.") % _format_count_params(
            disagreement["median_at_most"]
        )


def _describe_stability_rule(stability: Rule) -> Iterator[str]:
    if stability.get("histogram_below") is not None:
        yield _(
            "A result is stable when the spread of scores shifts by less than %(share)s %% between two rounds."
            " Changes that cancel each other out do not count."
        ) % _format_share_params(stability["histogram_below"])
    if stability.get("kappa_at_least") is not None:
        yield _(
            "A result is stable when each person’s answers are consistent between rounds: kappa of %(count)s or more."
        ) % _format_count_params(stability["kappa_at_least"])


def _describe_opinions_rule(rule: Rule) -> Iterator[str]:
    yield _("One statement at a time: agree, disagree or pass. Your last answer on a statement counts.")
    yield _("Whoever answers %(count)s statements or more is placed on the map.") % _format_count_params(
        rule.get("minimum_votes", 7)
    )
    yield _("No opinion group has fewer than %(count)s people.") % _format_count_params(rule.get("minimum_group", 5))
    yield _("“No clear groups” is a possible result. The map decides nothing: it shows what divides and what unites.")


def _describe_dots(count: int) -> str:
    return ngettext("Each person has one dot.", "Each person has %(count)s dots.", count) % _format_count_params(count)


BALLOT_DESCRIPTIONS: dict[str, Callable[[Rule], str]] = {
    BallotType.DOTS: lambda rule: _describe_dots(rule.get("points", 2)),
    BallotType.APPROVAL: lambda rule: _("Each person ticks everything that they approve."),
    BallotType.CUMULATIVE: lambda rule: (
        _("Each person shares %(count)s points.") % _format_count_params(rule.get("points", 10))
    ),
    BallotType.KNAPSACK: lambda rule: _("Each person fills a basket that fits the budget."),
    BallotType.RANKING: lambda rule: _("Each person ranks what they prefer."),
}


def _describe_budget_rule(rule: Rule) -> Iterator[str]:
    yield BALLOT_DESCRIPTIONS[rule["ballot"]](rule)
    if rule["ballot"] in (BallotType.DOTS, BallotType.CUMULATIVE) and rule.get("per_item"):
        yield _("At most %(count)s of them go to one line.") % _format_count_params(rule["per_item"])
    yield _describe_allocation_rule(rule)
    if rule.get("minimum_votes"):
        yield _("Nothing is selected with fewer than %(count)s votes.") % _format_count_params(rule["minimum_votes"])
    yield _("A paper ballot counts the same as an online one.")


def _describe_allocation_rule(rule: Rule) -> str:
    if rule["allocation"] == "most-votes":
        winners = rule.get("winners", 1)
        message = ngettext(
            "The line with the most votes is selected.",
            "The %(count)s lines with the most votes are selected.",
            winners,
        )
        return message % _format_count_params(winners)
    money = {"count": formatting.format_euros(rule.get("budget", 0))}
    if rule["allocation"] == "equal-shares":
        return _("The budget of %(count)s is split in equal shares among those who vote, who pay together.") % money
    if rule["allocation"] == "greedy":
        return _("By votes, within a budget of %(count)s; what no longer fits is skipped.") % money
    return _("By votes, within a budget of %(count)s; the first that no longer fits ends the list.") % money


def _describe_consent_rule(rule: Rule) -> Iterator[str]:
    yield _("A proposal passes when nobody says no: not everybody has to love it, nobody may be harmed by it.")
    yield _("An objection has a reason. It is integrated into the text, lifted by its author, or upheld.")
    yield _("An objection that is upheld stops the proposal.")
    if rule.get("quorum_share"):
        yield _("At least %(share)s %% of those invited must answer: silence is not consent.") % {
            "share": rule["quorum_share"]
        }
    yield _("The decision is reviewed after %(count)s months.") % _format_count_params(rule.get("review_months", 12))


MAJORITY_DESCRIPTIONS: dict[str, Callable[[], str]] = {
    "simple": lambda: _("It passes with more yes than no votes. Abstentions are not counted."),
    "absolute": lambda: _("It passes with more than half of the yes and no votes."),
    "two-thirds": lambda: _("It passes with two thirds of the yes and no votes."),
}


def _describe_vote_rule(rule: Rule) -> Iterator[str]:
    yield MAJORITY_DESCRIPTIONS[rule.get("majority", "simple")]()
    if rule.get("quorum_share"):
        yield _("At least %(share)s %% of those invited must vote.") % {"share": rule["quorum_share"]}


DESCRIBE_BY_METHOD: dict[Method, Callable[[Rule], Iterator[str]]] = {
    Method.DELPHI: _describe_delphi_rule,
    Method.OPINIONS: _describe_opinions_rule,
    Method.BUDGET: _describe_budget_rule,
    Method.CONSENT: _describe_consent_rule,
    Method.VOTE: _describe_vote_rule,
}
