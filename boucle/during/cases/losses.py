"""The households that no automatic message may tell to go home: one of them has died, or their home is unfit."""

from collections.abc import Iterable

from django.db.models import Q

from boucle.during.cases import queries, registry
from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.homes import HomeIndex
from boucle.during.cases.models import Case
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.values import Address


class Losses:
    def __init__(self, situation: Situation) -> None:
        listed = queries.select_findable(situation).filter(Q(status=CaseStatus.DECEASED) | Q(is_displaced=True))
        declared = [row for match in registry.UNFIT_HOMES for row in Case.objects.filter(match(situation))]
        for row in declared:
            row.is_displaced = True  # not saved
        self._index = HomeIndex([*listed.select_related("split_from"), *declared])

    def find(self, key: str, numbers: Iterable[str], home: Address) -> list[Case]:
        """Return the dead and the unfit homes that concern somebody. `key` is their `Case.key`."""
        if not self._index:
            return []
        found = [*self._index.find_own(key, numbers), *self._index.find_housemates(home)]
        return list({row.root_id: row for row in reversed(found)}.values())
