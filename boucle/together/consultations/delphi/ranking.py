"""Group a Delphi's proposals by verdict, order each group, and describe what moved between rounds."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from boucle.together.consultations.delphi import labels
from boucle.together.consultations.delphi.verdicts import JudgedItem
from boucle.together.consultations.engine.delphi_rounds import ItemResult
from boucle.together.consultations.engine.delphi_types import Rule, Verdict


@dataclass(frozen=True)
class VerdictGroup:
    title: str
    order: str  # how its proposals are sorted, for the reader
    items: list[JudgedItem]


def group_by_verdict(judged_items: Sequence[JudgedItem]) -> list[VerdictGroup]:
    """Return the groups that have proposals, each with its clearest result first."""
    headings = {
        Verdict.AGREED: (_("Agreements"), _("Strongest support first")),
        Verdict.NO_CONSENSUS: (_("Disagreements"), _("Most divided first")),
        Verdict.REJECTED: (_("Rejections"), _("Strongest rejection first")),
        Verdict.UNDECIDED: (_("Neither for nor against"), _("Strongest support first")),
        Verdict.TOO_FEW: (_("Too few opinions"), ""),
    }
    ranked = sorted(judged_items, key=_rank)
    groups = [
        VerdictGroup(title, order, [judged for judged in ranked if judged.verdict == verdict])
        for verdict, (title, order) in headings.items()
    ]
    return [group for group in groups if group.items]


def _rank(judged: JudgedItem) -> tuple[float, ...]:
    """Return the sort key within a group. A verdict that dropouts could overturn comes after those that hold."""
    summary = judged.last.item.summary
    median = summary.median or 0
    spread = summary.iqr or 0
    share = judged.share or 0
    if judged.verdict == Verdict.TOO_FEW:
        return ()
    if judged.verdict == Verdict.NO_CONSENSUS:
        return (-spread, -median)
    if judged.verdict == Verdict.REJECTED:
        return (judged.is_fragile, median, share, spread)
    return (judged.is_fragile, -median, -share, spread)


def describe_movement(judged: JudgedItem, rule: Rule) -> list[str]:
    """Return what changed since the previous round that asked the item. It is empty if that is not known."""
    number = judged.previous_round
    if number is None or not all(_is_comparable(judged.rounds[each], rule) for each in (number, judged.round)):
        return []
    return list(_iter_changes(judged, number))


def _is_comparable(result: ItemResult, rule: Rule) -> bool:
    """The median of a handful of people would reveal their answers."""
    return result.item.verdict != Verdict.TOO_FEW and result.item.summary.n >= rule.minimum_cell


def _iter_changes(judged: JudgedItem, number: int) -> Iterator[str]:
    before = judged.rounds[number].item
    after = judged.last.item
    if before.verdict != after.verdict:
        verdict = labels.get_verdict_badge(before.verdict).label
        yield _("%(verdict)s in round %(round)s") % {"verdict": verdict, "round": number}
    yield _describe_median(before.summary.median or 0, after.summary.median or 0, number)
    if judged.is_stable is not None:
        yield _("Opinions have settled") if judged.is_stable else _("Opinions still changing")


def _describe_median(before: float, after: float, number: int) -> str:
    values = {"before": labels.format_number(before), "after": labels.format_number(after), "round": number}
    if values["before"] == values["after"]:
        return _("Median unchanged since round %(round)s") % values
    if after > before:
        return _("Median up from %(before)s to %(after)s") % values
    return _("Median down from %(before)s to %(after)s") % values
