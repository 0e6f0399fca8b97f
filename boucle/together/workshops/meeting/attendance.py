"""Expected and actual attendance by role."""

from collections import Counter
from dataclasses import dataclass

from boucle.foundation.core import text
from boucle.together.workshops.models import Workshop

MAX_ROLES, MAX_ROLE_LENGTH, MAX_PEOPLE = 20, 80, 600


@dataclass(frozen=True)
class RoleCount:
    """The number of people wanted and present for one role. `wanted` is 0 if the role was not requested."""

    role: str
    wanted: int
    present: int

    @property
    def missing(self) -> int:
        return max(0, self.wanted - self.present)


def count_roles(workshop: Workshop) -> list[RoleCount]:
    """Return the attendance of each role, the requested roles first. People who have left are still counted."""
    counts: Counter[str] = Counter()
    label: dict[str, str] = {}
    for role in workshop.participants.exclude(role="").values_list("role", flat=True):
        counts[normalize_role(role)] += 1
        label.setdefault(normalize_role(role), role)
    wanted = [RoleCount(role, number, counts.pop(normalize_role(role), 0)) for role, number in workshop.wanted]
    return wanted + [RoleCount(label[role], 0, number) for role, number in counts.most_common()]


def normalize_role(role: str) -> str:
    """Normalize a role so that "Residents" and "resident" match."""
    return " ".join(text.list_stems(role)) or text.fold(role)


def parse_roles(value: str) -> list[tuple[str, int]]:
    """Parse entries such as `8 residents`, `residents: 8` or `mayor` into (role, number of people).

    Entries are separated by lines or commas. The number defaults to 1.
    """
    roles = []
    for line in value.replace(",", "\n").splitlines():
        label = text.clean_line(line)
        first = label.split(" ")[0]
        last = label.split(" ")[-1]
        number = next((token for token in (first, last) if token.isascii() and token.isdigit()), "")
        role = label.removeprefix(number) if number == first else label.removesuffix(number)
        role = role.strip(" :,;–-")[:MAX_ROLE_LENGTH]
        if role:
            roles.append((role, min(int(number[:4] or 1), MAX_PEOPLE)))
    return roles[:MAX_ROLES]
