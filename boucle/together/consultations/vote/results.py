"""Compute the results of a vote or straw poll: counts, quorum and verdict."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from boucle.together.consultations import queries
from boucle.together.consultations.engine import tally
from boucle.together.consultations.enums import AGREE, DISAGREE, ItemType
from boucle.together.consultations.models import Answer, Ballot, Consultation, Item

ANSWER_BY_VALUE = {AGREE: tally.YES, DISAGREE: tally.NO, 0: tally.ABSTAIN, None: tally.ABSTAIN}
ANSWER_KEYS = (tally.YES, tally.NO, tally.ABSTAIN)
BLANK = "blank"
MAJORITIES = {"simple": tally.SIMPLE, "absolute": tally.ABSOLUTE, "two-thirds": tally.QUALIFIED}


@dataclass(frozen=True)
class CastVote:
    """One submitted ballot. `answers` maps item numbers to values."""

    is_paper: bool
    group_id: int | None
    answers: dict[int, Any]


@dataclass(frozen=True)
class ProposalResult:
    item: Item
    poll: tally.Poll
    quorum: tally.Quorum
    verdict: tally.Verdict
    compared: tally.Comparison
    by_group: dict[int | None, Counter[str] | None]


@dataclass(frozen=True)
class ChoiceResult:
    """The result of a choice question. `people` counts the voters, and `blank` counts those who chose no option."""

    item: Item
    text: str
    options: list[str]
    counts: list[int]
    people: int
    blank: int
    quorum: tally.Quorum
    leading: list[int]
    is_chosen: bool  # a single leader that meets the rule
    by_group: dict[int | None, Counter[str] | None]


def list_cast_votes(consultation: Consultation) -> list[CastVote]:
    round_ = queries.find_round_for_results(consultation)
    if round_ is None:
        return []
    answers = Answer.objects.filter(sheet__round=round_, sheet__is_sent=True, item__is_withdrawn=False)
    answers_by_ballot: dict[Any, dict[int, Any]] = {}
    for ballot_id, number, value in answers.order_by("item__number").values_list("sheet_id", "item__number", "value"):
        answers_by_ballot.setdefault(ballot_id, {})[number] = value
    sent = Ballot.objects.filter(round=round_, is_sent=True).values_list(
        "pk", "participant__is_paper", "participant__group_id"
    )
    cast = [CastVote(is_paper, group, answers_by_ballot.get(pk, {})) for pk, is_paper, group in sent]
    return sorted(
        cast,
        key=lambda cast_vote: (str(sorted(cast_vote.answers.items())), cast_vote.is_paper, cast_vote.group_id or 0),
    )


def compute_results(consultation: Consultation, cast: list[CastVote]) -> list[ProposalResult | ChoiceResult]:
    round_ = queries.find_round_for_results(consultation)
    if round_ is None:
        return []
    panel = queries.count_electorate(consultation)
    results: list[ProposalResult | ChoiceResult] = []
    for item in queries.list_round_items(round_):
        if item.type in (ItemType.PROPOSAL, ItemType.STATEMENT):
            results.append(_compute_proposal_result(consultation, item, cast, panel))
        elif item.type == ItemType.CHOICE:
            results.append(_compute_choice_result(consultation, item, cast, panel))
    options = [item for item in queries.list_round_items(round_) if item.type == ItemType.OPTION]
    return [*results, _count_options_as_one_choice(consultation, options, cast, panel)] if options else results


def _compute_proposal_result(
    consultation: Consultation, item: Item, cast: list[CastVote], panel: int
) -> ProposalResult:
    group_answers = [
        (cast_vote.group_id, ANSWER_BY_VALUE[cast_vote.answers[item.number]])
        for cast_vote in cast
        if item.number in cast_vote.answers
    ]
    poll = tally.poll([answer for _group, answer in group_answers], ANSWER_KEYS, panel)
    quorum = queries.compute_quorum(consultation, poll.cast, panel)
    verdict = tally.decide(poll, majority=MAJORITIES[consultation.rule.get("majority", "simple")], quorate=quorum)
    by_group = _count_by_group(consultation, [(group, [answer]) for group, answer in group_answers])
    judged = queries.judge(consultation, [answer for _group, answer in group_answers], panel)
    return ProposalResult(item, poll, quorum, verdict, judged.compared, by_group)


def _compute_choice_result(consultation: Consultation, item: Item, cast: list[CastVote], panel: int) -> ChoiceResult:
    options = [str(name) for name in item.settings.get("options", [])]
    group_answers = [
        (cast_vote.group_id, _get_chosen_indexes(cast_vote.answers[item.number]))
        for cast_vote in cast
        if item.number in cast_vote.answers
    ]
    return _build_choice_result(consultation, item, item.text, options, group_answers, panel)


def _count_options_as_one_choice(
    consultation: Consultation, items: list[Item], cast: list[CastVote], panel: int
) -> ChoiceResult:
    """Tally the option items as one choice question, in which at most one option can win."""
    group_answers = [
        (cast_vote.group_id, [index for index, item in enumerate(items) if cast_vote.answers.get(item.number)])
        for cast_vote in cast
    ]
    options = [item.text for item in items]
    return _build_choice_result(consultation, items[0], consultation.contribution.title, options, group_answers, panel)


def _build_choice_result(
    consultation: Consultation,
    item: Item,
    text: str,
    options: list[str],
    group_answers: list[tuple[int | None, list[int]]],
    panel: int,
) -> ChoiceResult:
    tallied = Counter(index for _group, chosen in group_answers for index in chosen)
    counts = [tallied[index] for index in range(len(options))]
    quorum = queries.compute_quorum(consultation, len(group_answers), panel)
    top_count = max(counts, default=0)
    leading = [index for index, count in enumerate(counts) if top_count and count == top_count]
    by_group = _count_by_group(
        consultation, [(group, [str(index) for index in chosen] or [BLANK]) for group, chosen in group_answers]
    )
    return ChoiceResult(
        item=item,
        text=text,
        options=options,
        counts=counts,
        people=len(group_answers),
        blank=sum(1 for _group, chosen in group_answers if not chosen),
        quorum=quorum,
        leading=leading,
        is_chosen=quorum.met and len(leading) == 1 and _reaches_majority(consultation, top_count, group_answers),
        by_group=by_group,
    )


def _get_chosen_indexes(value: Any) -> list[int]:
    return [int(index) for index in value] if isinstance(value, list) else []


def _reaches_majority(
    consultation: Consultation, top_count: int, group_answers: list[tuple[int | None, list[int]]]
) -> bool:
    """Return whether the leading option has the majority that the rule requires among non-blank ballots."""
    majority = consultation.rule.get("majority", "simple")
    expressed = sum(1 for _group, chosen in group_answers if chosen)
    if majority == "absolute":
        return 2 * top_count > expressed
    return majority != "two-thirds" or top_count >= tally.TWO_THIRDS * expressed


def _count_by_group(
    consultation: Consultation, group_answers: Iterable[tuple[int | None, list[str]]]
) -> dict[int | None, Counter[str] | None]:
    """Count the answers of each stakeholder group. A group that is too small to show gets None."""
    rows = list(group_answers)
    sizes = Counter(group for group, _answers in rows)
    if not set(sizes) - {None}:
        return {}
    visible = queries.select_visible_groups(sizes, consultation.minimum_cell)
    counts: dict[int | None, Counter[str] | None] = {group: Counter() if group in visible else None for group in sizes}
    for group, answers in rows:
        counter = counts[group]
        if counter is not None:
            counter.update(answers)
    return counts
