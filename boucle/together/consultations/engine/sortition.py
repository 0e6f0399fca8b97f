"""Draw a panel that meets the quotas, with selection probabilities as equal as they allow.

Maximin (Flanigan, Gölz, Gupta, Hennig, Procaccia, Fair algorithms for selecting citizens' assemblies, Nature 596, 2021)
is the lottery over feasible panels that maximizes the lowest probability. It is solved by column generation: a linear
program mixes the known panels, and its duals drive an integer program that finds the most useful new one, until the mix
is optimal to 1e-5. Both use HiGHS through scipy.

People with the same value in every category form one *type* and get the same probability, so panels are searched as
counts per type. Nothing is lost: averaging a lottery over permutations within a type preserves its minimum.

The draw uses a public seed: SHA-256("seed|panel") / 2^256 picks a composition, in the order of `Lottery.mix`, then each
type's seats go to the lowest SHA-256("seed|id"). Anyone can reproduce it in any language, whatever the row order.
"""

import hashlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate

import numpy as np

from boucle.together.consultations.engine import errors, maximin, quotas
from boucle.together.consultations.engine.errors import gettext_noop as _

NOBODY_LEAVES = _("Nobody leaves the panel: there is nobody to replace.")
PANEL_DIGITS = 12  # further digits of a panel's probability are solver noise
PERSON_DIGITS = 9  # decimals kept in a person's probability


@dataclass(frozen=True)
class DrawnPanel:
    """The result of a draw.

    `probabilities` is each person's chance of selection, and `maximin` is the lowest chance above zero. `never` lists
    the people who are in no feasible panel. `absent` lists the (category, value) pairs that have a quota but no
    panellist.
    """

    panel: tuple[str, ...]
    probabilities: dict[str, float]
    maximin: float
    never: tuple[str, ...]
    absent: tuple[tuple[str, str], ...]


@dataclass(frozen=True)
class Lottery:
    """A lottery over panels. `mix` holds (composition, probability), where a composition counts people per type."""

    types: tuple[quotas.Traits, ...]
    members: tuple[tuple[str, ...], ...]
    mix: tuple[tuple[tuple[int, ...], float], ...]

    def probability(self, at: int) -> float:
        seats = sum(probability * composition[at] for composition, probability in self.mix)
        return round(seats / len(self.members[at]), PERSON_DIGITS)


def draw(pool: quotas.Pool, asked: Sequence[quotas.Quota], seed: int, size: int | None = None) -> DrawnPanel:
    chosen = quotas.choose_size(asked, size, len(pool.people))
    return _run_lottery(build_lottery(pool, asked, chosen), pool, asked, seed)


def replace(
    pool: quotas.Pool,
    asked: Sequence[quotas.Quota],
    panel: Collection[str],
    gone: Collection[str],
    seed: int,
    *,
    unavailable: Collection[str] = (),
) -> DrawnPanel:
    """Draw replacements for the members listed in `gone`, so that the whole panel meets the quotas again.

    Never draw the people in `unavailable`. In the result, `panel` and `probabilities` cover only the replacements,
    whereas `absent` (the quotas with no panellist) covers the whole new panel.
    """
    stay = sorted(set(panel) - set(gone))
    excluded = {*panel, *gone, *unavailable}
    rest = quotas.Pool(pool.categories, {name: values for name, values in pool.people.items() if name not in excluded})
    counts = quotas.count_by_value(stay, pool)
    needed = [_reduce_quota(quota, counts[quota.category, quota.value]) for quota in asked]
    seats = len(set(panel)) - len(stay)
    if not seats:
        raise errors.TranslatableError(NOBODY_LEAVES)
    if seats > len(rest.people):
        raise errors.TranslatableError(quotas.POOL_TOO_SMALL, size=seats, pool=len(rest.people))
    drawn_panel = _run_lottery(build_lottery(rest, needed, seats), rest, needed, seed)
    total_counts = quotas.count_by_value([*stay, *drawn_panel.panel], pool)
    absent = tuple((quota.category, quota.value) for quota in asked if not total_counts[quota.category, quota.value])
    return DrawnPanel(drawn_panel.panel, drawn_panel.probabilities, drawn_panel.maximin, drawn_panel.never, absent)


def _reduce_quota(quota: quotas.Quota, stay: int) -> quotas.Quota:
    return quotas.Quota(quota.category, quota.value, max(0, quota.least - stay), max(0, quota.most - stay))


def build_lottery(pool: quotas.Pool, asked: Sequence[quotas.Quota], size: int) -> Lottery:
    members = _group_by_type(pool)
    types = tuple(members)
    mixed = maximin.solve_maximin(maximin.PanelProblem.build(pool.categories, members, asked, size))
    rounded = [(composition, round(probability, PANEL_DIGITS)) for composition, probability in sorted(mixed)]
    total = sum(probability for _, probability in rounded)
    return Lottery(
        types=types,
        members=tuple(members.values()),
        mix=tuple((composition, probability / total) for composition, probability in rounded if probability),
    )


def _group_by_type(pool: quotas.Pool) -> Mapping[quotas.Traits, tuple[str, ...]]:
    names: dict[quotas.Traits, list[str]] = {}
    for name, values in pool.people.items():
        names.setdefault(values, []).append(name)
    return {values: tuple(sorted(names[values])) for values in sorted(names)}


def _run_lottery(lottery: Lottery, pool: quotas.Pool, asked: Sequence[quotas.Quota], seed: int) -> DrawnPanel:
    probabilities = {name: lottery.probability(at) for at, names in enumerate(lottery.members) for name in names}
    panel = tuple(sorted(pick_members(lottery, seed)))
    counts = quotas.count_by_value(panel, pool)
    return DrawnPanel(
        panel=panel,
        probabilities={name: probabilities[name] for name in sorted(probabilities)},
        maximin=min((probability for probability in probabilities.values() if probability), default=0.0),
        never=tuple(sorted(name for name, probability in probabilities.items() if not probability)),
        absent=tuple((quota.category, quota.value) for quota in asked if not counts[quota.category, quota.value]),
    )


def pick_members(lottery: Lottery, seed: int) -> Iterator[str]:
    composition = _pick_composition(lottery, _hash_to_fraction(f"{seed}|panel"))
    for names, seats in zip(lottery.members, composition, strict=True):
        yield from sorted(names, key=lambda name: _hash_to_fraction(f"{seed}|{name}"))[:seats]


def _pick_composition(lottery: Lottery, at: float) -> tuple[int, ...]:
    cumulative = list(accumulate(probability for _, probability in lottery.mix))
    index = int(np.searchsorted(cumulative, at, side="right"))
    return lottery.mix[min(index, len(lottery.mix) - 1)][0]


def _hash_to_fraction(text: str) -> float:
    return int.from_bytes(hashlib.sha256(text.encode()).digest()) / 2**256
