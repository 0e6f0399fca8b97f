"""Find rows by phone and by home, because a household's entries are not always linked."""

from collections import defaultdict
from collections.abc import Iterable

from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case
from boucle.foundation.territories.addresses.values import Address


class HomeIndex:
    def __init__(self, rows: Iterable[Case]) -> None:
        self._by_key: dict[str, list[Case]] = defaultdict(list)
        self._by_house: dict[str, list[Case]] = defaultdict(list)
        for row in rows:
            for member in _list_household(row):
                for key in (member.key, *member.phones.splitlines()):
                    self._by_key[key].append(row)
            self._by_house[row.location.house_key].append(row)

    def __bool__(self) -> bool:
        return bool(self._by_key)

    def find_own(self, key: str, numbers: Iterable[str]) -> list[Case]:
        """Return the rows of somebody's own household. `key` is their `Case.key`."""
        return [row for each in (key, *numbers) for row in self._by_key.get(each, ())]

    def find_housemates(self, home: Address) -> list[Case]:
        """Return the rows of an address. In a block of flats, they may be the neighbours'."""
        return [row for row in self._by_house.get(home.house_key, ()) if row.location.is_same_home(home)]


def _list_household(row: Case) -> list[Case]:
    """Somebody who died is followed apart from their household, which keeps the phone."""
    if row.split_from and row.split_from.kind != CaseKind.SITE:
        return [row, row.split_from]
    return [row]
