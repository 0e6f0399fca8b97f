"""The households that no automatic message may tell to go home: one of them has died, or their home is unfit."""

from collections import defaultdict
from collections.abc import Iterable

from django.db.models import Q

from boucle.during.cases import queries, registry
from boucle.during.cases.enums import CaseKind, CaseStatus
from boucle.during.cases.models import Case
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.values import Address


class Losses:
    """Finds them by phone and by home, because a household's entries are not always linked."""

    def __init__(self, situation: Situation, others: Iterable[Case] = ()) -> None:
        """`others` must not be sent home either, for a reason that the caller knows."""
        self._by_key: dict[str, list[Case]] = defaultdict(list)
        self._by_house: dict[str, list[Case]] = defaultdict(list)
        listed = queries.select_findable(situation).filter(Q(status=CaseStatus.DECEASED) | Q(is_displaced=True))
        declared = [row for match in registry.UNFIT_HOMES for row in Case.objects.filter(match(situation))]
        for row in declared:
            row.is_displaced = True  # not saved
        for row in (*listed.select_related("split_from"), *declared, *others):
            for member in _list_household(row):
                for key in (member.key, *member.phones.splitlines()):
                    self._by_key[key].append(row)
            self._by_house[row.location.house_key].append(row)

    def find(self, key: str, numbers: Iterable[str], home: Address) -> list[Case]:
        """Return the dead and the unfit homes that concern somebody. `key` is their `Case.key`."""
        if not self._by_key:
            return []
        own = [row for each in (key, *numbers) for row in self._by_key.get(each, ())]
        housemates = [row for row in self._by_house.get(home.house_key, ()) if row.location.is_same_home(home)]
        return list({row.root_id: row for row in reversed([*own, *housemates])}.values())


def _list_household(row: Case) -> list[Case]:
    """Somebody who died is followed apart from their household, which keeps the phone."""
    if row.split_from and row.split_from.kind != CaseKind.SITE:
        return [row, row.split_from]
    return [row]
