"""Charts and verdict texts of a vote."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart
from boucle.together.consultations.engine import tally
from boucle.together.consultations.models import Consultation, Group
from boucle.together.consultations.vote.results import ANSWER_KEYS, ChoiceResult, ProposalResult


@dataclass(frozen=True)
class RuleVerdict:
    name: str
    passes: bool
    why: str
    is_binding: bool  # True for the consultation's own rule


@dataclass(frozen=True)
class VoteSummary:
    number: int
    text: str
    detail: str
    mark: str  # the CSS class of the badge's tone
    verdict: str  # short label
    why: str
    quorum: str
    figure: Figure
    rules: list[RuleVerdict]
    groups_table: Table | None


def summarize_vote(consultation: Consultation, result: ProposalResult | ChoiceResult) -> VoteSummary:
    return (
        _summarize_proposal(consultation, result)
        if isinstance(result, ProposalResult)
        else _summarize_choice(consultation, result)
    )


def _summarize_proposal(consultation: Consultation, result: ProposalResult) -> VoteSummary:
    verdict = result.verdict
    return VoteSummary(
        number=result.item.number,
        text=result.item.text,
        detail=result.item.detail,
        mark="is-success" if verdict.met else "is-info",
        verdict=_("Adopted") if verdict.met else _("Not adopted"),
        why=_explain_majority(verdict),
        quorum=_describe_quorum(result.quorum),
        figure=_build_proposal_figure(result),
        rules=_list_rule_verdicts(consultation, result.compared),
        groups_table=_build_groups_table(consultation, result, ANSWER_KEYS),
    )


def _get_answer_label(answer: str) -> str:
    return {tally.YES: _("yes"), tally.NO: _("no"), tally.ABSTAIN: _("neither")}[answer]


def _format_counts(verdict: tally.Verdict) -> str:
    values = formatting.format_integers(yes=verdict.yes, no=verdict.no, abstain=verdict.abstain)
    return _("%(yes)s yes, %(no)s no, %(abstain)s neither") % values


def _explain_majority(verdict: tally.Verdict) -> str:
    templates = {
        "adopted": _("%(counts)s; %(needed)s yes were needed."),
        "too_few": _("%(counts)s; %(needed)s yes were needed."),
        "tied": _("%(counts)s: as many yes as no, and a tie adopts nothing."),
        "no_quorum": _("%(counts)s, and too few people voted for it to count."),
        "nobody_voted": _("Nobody voted."),
    }
    return templates[verdict.reason] % {
        "counts": _format_counts(verdict),
        "needed": formatting.format_integer(verdict.needed),
    }


def _describe_quorum(quorum: tally.Quorum) -> str:
    if not quorum.needed:
        return ""
    values = formatting.format_integers(reached=quorum.reached, needed=quorum.needed)
    if quorum.met:
        return _("Quorum reached: %(reached)s voted, %(needed)s were needed.") % values
    return _("Quorum not reached: %(reached)s voted, %(needed)s were needed. Nothing is decided.") % values


def _list_rule_verdicts(consultation: Consultation, comparison: tally.Comparison) -> list[RuleVerdict]:
    """Return the verdict of the same votes under consent, consensus and majority, for comparison."""
    return [
        RuleVerdict(_("Nobody says no (consent)"), comparison.consent.met, _explain_consent(comparison.consent), False),
        RuleVerdict(
            _("Everybody says yes (consensus)"),
            comparison.consensus.met,
            _explain_consensus(comparison.consensus),
            False,
        ),
        RuleVerdict(
            _("More yes than no (majority)"),
            comparison.majority.met,
            _explain_majority(comparison.majority),
            _is_simple_majority(consultation),
        ),
    ]


def _is_simple_majority(consultation: Consultation) -> bool:
    return bool(consultation.rule.get("majority", "simple") == "simple")


def _explain_consent(verdict: tally.Verdict) -> str:
    if verdict.reason == "objected":
        people = ngettext("%(count)s person says no.", "%(count)s people say no.", verdict.no)
        return people % {"count": formatting.format_integer(verdict.no)}
    return _("Nobody says no.") if verdict.met else _explain_majority(verdict)


def _explain_consensus(verdict: tally.Verdict) -> str:
    if verdict.reason in ("objected", "not_all"):
        values = formatting.format_integers(yes=verdict.yes, cast=verdict.needed)
        return _("%(yes)s of %(cast)s say yes.") % values
    return _("Everybody says yes.") if verdict.met else _explain_majority(verdict)


def _build_proposal_figure(result: ProposalResult) -> Figure:
    poll = result.poll
    shares = [poll.share_of_cast[answer] or 0.0 for answer in (tally.YES, tally.ABSTAIN, tally.NO)]
    stack = Stack(_("All votes"), shares, _format_counts(result.verdict), is_marked=True)
    rows = [
        (
            _get_answer_label(answer),
            formatting.format_integer(poll.counts[answer]),
            _format_share(poll.share_of_cast[answer]),
        )
        for answer in ANSWER_KEYS
    ]
    return Figure(
        key=f"vote-{result.item.number}",
        headline=format_voter_count(poll.cast),
        reading=_("Shares of the votes cast, those who say neither yes nor no included."),
        title=result.item.text,
        description=f"{_format_counts(result.verdict)}.",
        picture=StackedBarChart([stack], (_("yes"), _("neither"), _("no"))),
        table=Table(format_voter_count(poll.cast), [_("Answer"), _("Votes"), _("Share")], rows),
    )


def format_voter_count(people: int) -> str:
    return ngettext("%(count)s person voted", "%(count)s people voted", people) % {
        "count": formatting.format_integer(people)
    }


def _format_share(share: float | None) -> str:
    return "–" if share is None else formatting.format_percentage(share)


def _summarize_choice(consultation: Consultation, result: ChoiceResult) -> VoteSummary:
    return VoteSummary(
        number=result.item.number,
        text=result.text,
        detail=result.item.detail if result.text == result.item.text else "",
        mark="is-success" if result.is_chosen else "is-warning",
        verdict=_get_choice_verdict_label(result),
        why=_explain_choice(result),
        quorum=_describe_quorum(result.quorum),
        figure=_build_choice_figure(result),
        rules=[],
        groups_table=_build_groups_table(consultation, result, [str(index) for index in range(len(result.options))]),
    )


def _get_choice_verdict_label(result: ChoiceResult) -> str:
    if result.is_chosen:
        return _("Chosen")
    return _("Tied: nothing is chosen") if len(result.leading) > 1 else _("Nothing is chosen")


def _explain_choice(result: ChoiceResult) -> str:
    if not result.leading:
        return _("Nobody chose anything.")
    names = formatting.join_names([_("“%(text)s”") % {"text": result.options[index]} for index in result.leading])
    count = formatting.format_integer(result.counts[result.leading[0]])
    people = formatting.format_integer(result.people)
    if len(result.leading) > 1:
        template = _("%(names)s are tied, with %(count)s each: the rule does not choose between them.")
        return template % {"names": names, "count": count}
    template = _("%(name)s comes first, with %(count)s of %(people)s.")
    if result.quorum.met and not result.is_chosen:
        template = _("%(name)s comes first, with %(count)s of %(people)s: too few for the majority the rule requires.")
    return template % {"name": names, "count": count, "people": people}


def _build_choice_figure(result: ChoiceResult) -> Figure:
    stacks = []
    table = []
    order = sorted(range(len(result.options)), key=lambda at: (-result.counts[at], at))
    for index in order:
        share = result.counts[index] / result.people if result.people else 0.0
        label = _("%(count)s, %(share)s") % {
            "count": formatting.format_integer(result.counts[index]),
            "share": formatting.format_percentage(share),
        }
        is_first = index in result.leading
        stacks.append(Stack(result.options[index], [share], label, is_first, ("f-loop",) if is_first else ("f-soft",)))
        table.append(
            (
                result.options[index],
                formatting.format_integer(result.counts[index]),
                formatting.format_percentage(share),
            )
        )
    table.append((_("None of them"), formatting.format_integer(result.blank), ""))
    return Figure(
        key=f"vote-{result.item.number}",
        headline=format_voter_count(result.people),
        reading=_("Shares of those who voted."),
        title=result.text,
        description=" ; ".join(f"{stack.name} : {stack.label}" for stack in stacks) + ".",
        picture=StackedBarChart(stacks, has_track=True),
        table=Table(format_voter_count(result.people), [_("Answer"), _("Votes"), _("Share")], table),
    )


def _build_groups_table(
    consultation: Consultation, result: ProposalResult | ChoiceResult, answers: Sequence[str]
) -> Table | None:
    if not result.by_group:
        return None
    names = {group.pk: group.name for group in Group.objects.filter(consultation=consultation)}
    head = [
        _("Family"),
        *(
            result.options[int(answer)] if isinstance(result, ChoiceResult) else _get_answer_label(answer)
            for answer in answers
        ),
    ]
    rows = []
    for group in sorted(result.by_group, key=lambda group_id: (group_id is None, group_id or 0)):
        counts = result.by_group[group]
        counted = [_("hidden") if counts is None else formatting.format_integer(counts[answer]) for answer in answers]
        rows.append((names.get(group or 0, _("Without a stakeholder group")), *counted))
    caption = _("Votes by group of participants. Hidden: fewer than %(minimum)s people.")
    return Table(caption % {"minimum": consultation.minimum_cell}, head, rows)
