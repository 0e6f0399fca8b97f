"""Count simple votes and straw polls: shares, quorum, and verdicts by majority, consent and consensus."""

import math
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction

YES, NO, ABSTAIN = "yes", "no", "abstain"
SIMPLE, ABSOLUTE, QUALIFIED = "simple", "absolute", "qualified"
EXPRESSED, CAST, PANEL = "expressed", "cast", "panel"
TWO_THIRDS = Fraction(2, 3)


@dataclass(frozen=True)
class Poll:
    """Vote counts. Shares range from 0 to 1, and are None if the denominator is zero."""

    counts: dict[str, int]
    cast: int
    panel: int
    share_of_cast: dict[str, float | None]
    share_of_panel: dict[str, float | None]
    leading: tuple[str, ...]  # several if tied; empty without votes


@dataclass(frozen=True)
class Quorum:
    needed: int
    reached: int
    met: bool


@dataclass(frozen=True)
class Verdict:
    """A vote's outcome. `reason` is adopted, too_few, tied, no_quorum, nobody_voted, objected or not_all."""

    met: bool
    reason: str
    yes: int
    no: int
    abstain: int
    needed: int


@dataclass(frozen=True)
class Comparison:
    consent: Verdict
    consensus: Verdict
    majority: Verdict


def poll(votes: Iterable[str], options: Sequence[str], panel: int) -> Poll:
    """Count single-option votes; `panel` is the number invited. Raise ValueError for an unknown option."""
    counted = Counter(votes)
    if unknown := counted.keys() - set(options):
        raise ValueError(f"no such option: {sorted(unknown)}")
    counts = {option: counted[option] for option in options}
    cast = counted.total()
    best = max(counts.values(), default=0)
    return Poll(
        counts=counts,
        cast=cast,
        panel=panel,
        share_of_cast=_compute_shares(counts, cast),
        share_of_panel=_compute_shares(counts, panel),
        leading=tuple(option for option in options if best and counts[option] == best),
    )


def _compute_shares(counts: dict[str, int], total: int) -> dict[str, float | None]:
    return {option: number / total if total else None for option, number in counts.items()}


def quorum(cast: int, panel: int, *, share: Fraction = Fraction(0), number: int = 0) -> Quorum:
    """Check the quorum: at least `number` votes, and at least `share` of the panel. Abstentions count as votes."""
    needed = max(number, math.ceil(share * panel))
    return Quorum(needed, cast, cast >= needed)


def decide(
    found: Poll,
    *,
    majority: str = SIMPLE,
    base: str = EXPRESSED,
    share: Fraction = TWO_THIRDS,
    quorate: Quorum | None = None,
) -> Verdict:
    """Decide a yes/no question by simple, absolute or qualified majority. A tie is never adopted.

    A simple majority needs more yes than no. An absolute majority needs more than half of the base, and a qualified one
    at least `share` of it. The base is the yes and no votes (the French custom), all votes cast, or the whole panel.
    """
    yes, no, abstain = (found.counts.get(option, 0) for option in (YES, NO, ABSTAIN))
    total = {EXPRESSED: yes + no, CAST: found.cast, PANEL: found.panel}[base]
    needed = {SIMPLE: no + 1, ABSOLUTE: total // 2 + 1, QUALIFIED: max(1, math.ceil(share * total))}[majority]
    if not found.cast:
        reason = "nobody_voted"
    elif quorate and not quorate.met:
        reason = "no_quorum"
    elif yes == no:
        reason = "tied"
    else:
        reason = "adopted" if yes >= needed else "too_few"
    return Verdict(reason == "adopted", reason, yes, no, abstain, needed)


def compare(found: Poll, *, quorate: Quorum | None = None) -> Comparison:
    """Judge a poll by consent (nobody votes no), consensus (everybody votes yes) and simple majority.

    Nothing is adopted without votes, or if the quorum `quorate` is not met. If everybody abstains, consent passes.
    """
    majority = decide(found, quorate=quorate)
    yes = majority.yes
    no = majority.no
    abstain = majority.abstain
    closed = majority.reason if majority.reason in ("nobody_voted", "no_quorum") else ""
    consent = closed or ("objected" if no else "adopted")
    if yes == found.cast:
        verdict = "adopted"
    elif no:
        verdict = "objected"
    else:
        verdict = "not_all"
    consensus = closed or verdict
    return Comparison(
        consent=Verdict(consent == "adopted", consent, yes, no, abstain, 0),
        consensus=Verdict(consensus == "adopted", consensus, yes, no, abstain, found.cast),
        majority=majority,
    )
