"""The scope of every count that a crisis shows: its own items, then those of other crises, never added together."""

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
    def suffix(self) -> str:
        return format_other(self.other)


def match_other(path: str, situation: Situation) -> Q:
    """Match the rows whose situation, at `path`, is another one."""
    return Q(**{f"{path}__isnull": False}) & ~Q(**{path: situation.pk})


def format_other(count: int) -> str:
    """Return the words that follow a crisis's own count, or "" if other crises have nothing."""
    text = ngettext(", and %(count)s from another crisis", ", and %(count)s from other crises", count)
    return text % {"count": count} if count else ""
