"""Statistics of choices, rankings and two-axis placements."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from boucle.together.consultations.engine import agreement, delphi_verdict
from boucle.together.consultations.engine.delphi_summary import Summary, summarize
from boucle.together.consultations.engine.delphi_types import Rule, Verdict
from boucle.together.consultations.engine.errors import TranslatableError, gettext_noop


@dataclass(frozen=True)
class Choice:
    n: int
    no_opinion: int
    counts: dict[str, int]  # every option, in question order
    shares: dict[str, float]  # 0 to 1; empty without opinions
    commonest: tuple[str, ...]  # several when tied
    commonest_share: float | None
    verdict: Verdict


@dataclass(frozen=True)
class Ranking:
    n: int
    no_opinion: int
    mean_ranks: tuple[float, ...]  # per option, 1 being first; empty without opinions
    w: float | None  # Kendall's W, 0 to 1; None with fewer than two rankings or options, or if all ranks are tied


@dataclass(frozen=True)
class Placement:
    x: Summary
    y: Summary
    cloud: tuple[tuple[float, float, int], ...]  # (x, y, people), sorted


def choice(answers: Iterable[str | None], options: Sequence[str], rule: Rule) -> Choice:
    """Count single-choice answers (None is "no opinion") and judge them. An unknown option is an error."""
    given = list(answers)
    tallies = Counter(answer for answer in given if answer is not None)
    unknown = sorted(set(tallies) - set(options))
    if unknown:
        raise TranslatableError(gettext_noop("“%(answer)s” is not an option for this question."), answer=unknown[0])
    n = tallies.total()
    counts = {option: tallies[option] for option in options}
    most = max(counts.values(), default=0)
    commonest = tuple(option for option in counts if counts[option] == most) if n else ()
    share = most / n if n else None
    return Choice(
        n=n,
        no_opinion=len(given) - n,
        counts=counts,
        shares={option: count / n for option, count in counts.items()} if n else {},
        commonest=commonest,
        commonest_share=share,
        verdict=delphi_verdict.compute_choice_verdict(n, share, len(commonest) > 1, rule),
    )


def ranking(rows: Iterable[Sequence[float | None]]) -> Ranking:
    """Return the mean ranks and Kendall's W of a (people, options) table of ranks, where 1 is first.

    Unranked options tie for last place. A person who ranked nothing counts as "no opinion".
    """
    given = [[np.nan if rank is None else rank for rank in row] for row in rows]
    if len({len(row) for row in given}) > 1:
        raise TranslatableError(gettext_noop("Each ranking must have a position for every item."))
    ranks = np.array(given, dtype=np.float64).reshape(len(given), len(given[0]) if given else 0)
    ranks = ranks[~np.isnan(ranks).all(axis=1)]
    tied = agreement.rank_with_ties(np.where(np.isnan(ranks), np.inf, ranks))
    return Ranking(
        n=len(tied),
        no_opinion=len(given) - len(tied),
        mean_ranks=tuple(tied.mean(axis=0).tolist()) if len(tied) else (),
        w=agreement.kendall(tied),
    )


def placement(points: Iterable[Sequence[float | None]], rule: Rule) -> Placement:
    """Summarize (people, 2) points on the rule's scale; a point with a missing coordinate is "no opinion"."""
    places = _to_point_array(points)
    places[np.isnan(places).any(axis=1)] = np.nan
    point_counts = Counter((float(x), float(y)) for x, y in places if not np.isnan(x))
    return Placement(
        x=summarize(places[:, 0], rule),
        y=summarize(places[:, 1], rule),
        cloud=tuple((x, y, count) for (x, y), count in sorted(point_counts.items())),
    )


def _to_point_array(points: Iterable[Sequence[float | None]]) -> NDArray[np.float64]:
    given = [[np.nan if place is None else place for place in point] for point in points]
    if any(len(point) != 2 for point in given):
        raise TranslatableError(gettext_noop("A place is two numbers: one for each axis."))
    return np.array(given, dtype=np.float64).reshape(len(given), 2)
