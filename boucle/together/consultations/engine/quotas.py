"""The pool of candidates and the quotas on a panel.

A quota bounds the number of panellists with one value of one category (gender: woman). Everyone has exactly one value
in each category that has quotas; other pool columns are ignored.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from boucle.foundation.core.text import fold
from boucle.foundation.files.cells.numbers import PEOPLE, parse_number
from boucle.together.consultations.engine import errors
from boucle.together.consultations.engine.errors import gettext_noop as _

MIN_OVER_MAX = _("Quotas, line %(line)s: the minimum %(least)s is above the maximum %(most)s.")
DUPLICATE_QUOTA = _("Quotas, line %(line)s: “%(value)s” of “%(category)s” has a quota already.")
NO_QUOTA = _("The file of quotas has no line: give at least one category with its values.")
EMPTY_QUOTA = _("Quotas, line %(line)s: “%(column)s” is empty.")
EMPTY_PERSON = _("Pool, line %(line)s: “%(column)s” is empty.")
NOT_AN_INTEGER = _("Quotas, line %(line)s, “%(column)s”: “%(value)s” is not a whole number, 0 or more.")
DUPLICATE_PERSON = _("Pool, line %(line)s: “%(value)s” is there twice.")
NO_SUCH_VALUE = _("Pool, line %(line)s: “%(value)s” is no value of “%(category)s” in the quotas.")
EMPTY_POOL = _("The pool has nobody in it.")
SIZES_DISAGREE = _("“%(category)s” asks for %(least)s people or more, “%(other)s” leaves room for %(most)s.")
INVALID_SIZE = _("A panel of %(size)s does not fit these quotas: they allow from %(least)s to %(most)s people.")
EMPTY_PANEL = _("These quotas allow a panel of nobody: say how many people it has.")
INFEASIBLE = _("No panel holds all these quotas. The smallest change after which one does: %(changes)s.")
POOL_TOO_SMALL = _("The pool has %(pool)s people, the panel needs %(size)s.")

MAX_PEOPLE = 10**9

Traits = tuple[str, ...]


@dataclass(frozen=True)
class Quota:
    category: str
    value: str
    least: int
    most: int


@dataclass(frozen=True)
class Pool:
    """The candidates for a panel. `people` maps each id to one value per category. Ids and categories are sorted."""

    categories: tuple[str, ...]
    people: Mapping[str, Traits]


@dataclass(frozen=True)
class Relaxation:
    """A change that loosens one quota: its `bound` ("min" or "max") goes from `asked` to `needed`."""

    category: str
    value: str
    bound: str
    asked: int
    needed: int

    @property
    def label(self) -> str:
        return f"{self.category} / {self.value}, {self.bound} {self.asked} → {self.needed}"


class InfeasibleError(errors.TranslatableError):
    """No panel meets the quotas. `relaxed` holds the smallest change to the quotas that would make a panel possible."""

    def __init__(self, relaxed: Sequence[Relaxation]) -> None:
        super().__init__(INFEASIBLE, changes=", ".join(relaxed_quota.label for relaxed_quota in relaxed))
        self.relaxed = tuple(relaxed)


def parse_quotas(rows: Iterable[tuple[int, Mapping[str, str]]]) -> tuple[Quota, ...]:
    """Parse (line number, row) pairs with keys category, value, min and max; sort by category and value."""
    quotas: dict[tuple[str, str], Quota] = {}
    for line, row in rows:
        quota = Quota(
            _get_required_cell(row, "category", line),
            _get_required_cell(row, "value", line),
            _parse_count(row, "min", line),
            _parse_count(row, "max", line),
        )
        if quota.least > quota.most:
            raise errors.TranslatableError(MIN_OVER_MAX, line=line, least=quota.least, most=quota.most)
        if (quota.category, quota.value) in quotas:
            raise errors.TranslatableError(DUPLICATE_QUOTA, line=line, category=quota.category, value=quota.value)
        quotas[quota.category, quota.value] = quota
    if not quotas:
        raise errors.TranslatableError(NO_QUOTA)
    return tuple(quotas[key] for key in sorted(quotas))


def _get_required_cell(row: Mapping[str, str], column: str, line: int, message: str = EMPTY_QUOTA) -> str:
    if not (cell := row[column]):
        raise errors.TranslatableError(message, line=line, column=column)
    return cell


def _parse_count(row: Mapping[str, str], column: str, line: int) -> int:
    cell = _get_required_cell(row, column, line)
    number = parse_number(cell, is_whole=True, units=PEOPLE).value
    if number is None or not number.is_integer() or not 0 <= number < MAX_PEOPLE:
        raise errors.TranslatableError(NOT_AN_INTEGER, line=line, column=column, value=cell)
    return int(number)


def parse_pool(rows: Iterable[tuple[int, Mapping[str, str]]], quotas: Sequence[Quota]) -> Pool:
    categories = tuple(sorted({quota.category for quota in quotas}))
    values = {(quota.category, fold(quota.value)): quota.value for quota in quotas}
    people: dict[str, Traits] = {}
    for line, row in rows:
        name = _get_required_cell(row, "id", line, EMPTY_PERSON)
        if name in people:
            raise errors.TranslatableError(DUPLICATE_PERSON, line=line, value=name)
        traits = [
            values.get((category, fold(_get_required_cell(row, category, line, EMPTY_PERSON))))
            for category in categories
        ]
        for category, value in zip(categories, traits, strict=True):
            if value is None:
                raise errors.TranslatableError(NO_SUCH_VALUE, line=line, category=category, value=row[category])
        people[name] = tuple(value for value in traits if value is not None)
    if not people:
        raise errors.TranslatableError(EMPTY_POOL)
    return Pool(categories, {name: people[name] for name in sorted(people)})


def compute_size_range(quotas: Sequence[Quota]) -> tuple[int, int]:
    """Return the smallest and largest panel sizes that the quotas allow.

    In every category, the size must lie between the sum of the minima and the sum of the maxima. Raise
    TranslatableError if two categories conflict.
    """
    least: Counter[str] = Counter()
    most: Counter[str] = Counter()
    for quota in quotas:
        least[quota.category] += quota.least
        most[quota.category] += quota.most
    low, high = max(least.values()), min(most.values())
    if low > high:
        crowded = max(sorted(least), key=least.__getitem__)
        narrow = min(sorted(most), key=most.__getitem__)
        raise errors.TranslatableError(SIZES_DISAGREE, category=crowded, least=low, other=narrow, most=high)
    return low, high


def choose_size(quotas: Sequence[Quota], size: int | None, pool: int) -> int:
    """Return the panel size: `size`, or else the midpoint of what the quotas allow. `pool` counts the candidates."""
    low, high = compute_size_range(quotas)
    chosen = (low + high) // 2 if size is None else size
    if not low <= chosen <= high:
        raise errors.TranslatableError(INVALID_SIZE, size=chosen, least=low, most=high)
    if chosen < 1:
        raise errors.TranslatableError(EMPTY_PANEL)
    if chosen > pool:
        raise errors.TranslatableError(POOL_TOO_SMALL, size=chosen, pool=pool)
    return chosen


def count_by_value(panel: Iterable[str], pool: Pool) -> Counter[tuple[str, str]]:
    return Counter(pair for name in panel for pair in zip(pool.categories, pool.people[name], strict=True))
