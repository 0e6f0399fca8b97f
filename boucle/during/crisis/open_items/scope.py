"""Count a crisis's own items separately from those of other crises."""

from dataclasses import dataclass

from django.db.models import Q
from django.utils.translation import ngettext

from boucle.foundation.situations.models import Situation


@dataclass(frozen=True)
class ScopedCount:
    own: int = 0  # includes the items that belong to no crisis
    other: int = 0

    def __add__(self, added: "ScopedCount") -> "ScopedCount":
        return ScopedCount(self.own + added.own, self.other + added.other)

    def __str__(self) -> str:
        return f"{self.own}{self.suffix}"

    @property
    def total(self) -> int:
        return self.own + self.other

    @property
    def suffix(self) -> str:
        return format_other_crises(self.other)


def match_other_situations(path: str, situation: Situation) -> Q:
    """Match the rows that belong to a different situation. `path` is the lookup from a row to its situation."""
    return Q(**{f"{path}__isnull": False}) & ~Q(**{path: situation.pk})


def format_other_crises(count: int) -> str:
    """Return a suffix such as ", and 3 from other crises", or "" if `count` is 0."""
    text = ngettext(", and %(count)s from another crisis", ", and %(count)s from other crises", count)
    return text % {"count": count} if count else ""
