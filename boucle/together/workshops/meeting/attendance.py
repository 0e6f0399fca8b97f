"""Expected and actual attendance by role."""

from collections import Counter
from dataclasses import dataclass

from boucle.foundation.core import text
from boucle.together.workshops.models import Workshop

MAX_ROLES, MAX_ROLE_LENGTH, MAX_PEOPLE = 20, 80, 600


@dataclass(frozen=True)
class RoleCount:
    """Attendance of a role; `wanted` is 0 if it was not requested."""

    role: str
    wanted: int
    here: int

    @property
    def missing(self) -> int:
        return max(0, self.wanted - self.here)


def count_roles(workshop: Workshop) -> list[RoleCount]:
    """Count the requested roles in order, then the others. People who have left still count."""
    counts: Counter[str] = Counter()
    words: dict[str, str] = {}
    for role in workshop.participants.exclude(role="").values_list("role", flat=True):
        counts[_fold_role(role)] += 1
        words.setdefault(_fold_role(role), role)
    wanted = [RoleCount(role, number, counts.pop(_fold_role(role), 0)) for role, number in workshop.wanted]
    return wanted + [RoleCount(words[role], 0, number) for role, number in counts.most_common()]


def _fold_role(role: str) -> str:
    """Normalize a role so that "Residents" and "resident" match."""
    return " ".join(text.list_stems(role)) or text.fold(role)


def parse_roles(typed: str) -> list[tuple[str, int]]:
    """Parse roles separated by lines or commas: `8 residents`, `residents: 8`, or `mayor` for one."""
    roles = []
    for line in typed.replace(",", "\n").splitlines():
        words = text.clean_line(line)
        first, last = words.split(" ")[0], words.split(" ")[-1]
        number = next((token for token in (first, last) if token.isascii() and token.isdigit()), "")
        role = words.removeprefix(number) if number == first else words.removesuffix(number)
        role = role.strip(" :,;–-")[:MAX_ROLE_LENGTH]
        if role:
            roles.append((role, min(int(number[:4] or 1), MAX_PEOPLE)))
    return roles[:MAX_ROLES]
