"""The kinds of open items."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache, cached_property
from typing import Any

from django.db.models import Model, Q, QuerySet

from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.enums import Part, Rank, Tab


@dataclass(frozen=True, kw_only=True)
class Facts:
    """What is stored of an item. It never depends on the time at which it is computed."""

    territory_id: int  # whose staff hold it
    since: datetime
    situation_id: int | None = None
    key: str = ""  # by default "<kind>:<id>". Reminders go on while it stays the same.
    commune_id: int | None = None  # the commune that it is about, if a group holds it
    holder_id: int | None = None  # it repeats an item of this territory, whose staff are spared it
    author_id: int | None = None  # the member who raised it, and so needs no notification
    case_id: int | None = None  # the household, by the id of its main row
    part: Part = Part.OTHER
    tab: Tab = Tab.WAITING
    is_urgent: bool = False
    is_danger: bool | None = None  # whether it wakes staff. None: if it is urgent.
    is_guessed: bool = False  # only the danger detector says so
    urgent_rank: Rank = Rank.URGENT  # its rank if it is urgent or wakes staff
    calm_rank: Rank = Rank.OTHER  # its rank otherwise
    is_shared: bool = False  # overlapping crises list it too, as they do anything urgent
    due_at: datetime | None = None
    attend_at: Sequence[datetime | None] = ()  # staff are notified from each of these times, starting afresh
    opens_at: datetime | None = None  # it is listed only between these two
    closes_at: datetime | None = None


@dataclass(frozen=True)
class Watch:
    """Writing a row of `model` concerns the records whose `lookup` equals that row's `field`."""

    model: type[Model]
    lookup: str = "pk"
    field: str = "pk"
    changing: str = ""  # names of fields. If given, only an update that changes one of them counts.
    siblings: str = ""  # a lookup. The records that have the same value as those are concerned too.

    @property
    def events(self) -> tuple[str, ...]:
        return ("UPDATE",) if self.changing else ("INSERT", "UPDATE", "DELETE")

    @cached_property
    def column(self) -> str:
        return self._get_column(self.field)

    @cached_property
    def changing_columns(self) -> list[str]:
        return sorted(map(self._get_column, self.changing.split()))

    @cached_property
    def name(self) -> str:
        return " ".join([f"{self.model._meta.db_table}.{self.column}", *self.changing_columns])

    def _get_column(self, name: str) -> str:
        field: Any = self.model._meta.pk if name == "pk" else self.model._meta.get_field(name)
        return str(field.column)


@dataclass(frozen=True, kw_only=True, eq=False)
class ItemKind:
    """None of its queries may depend on the time: their SQL is compiled once."""

    name: str
    label: Any  # lazy, plural: "Requests for help"
    records: QuerySet[Any]  # unfiltered, with what `describe` reads
    is_open: Q
    columns: Mapping[str, Any]  # lookups or expressions, which `build` gets as attributes
    build: Callable[[Any], Facts | list[Facts]]  # a list: the item's successive periods, if any
    describe: Callable[[Any], Words]  # takes one of `records`
    watches: Sequence[Watch]  # everything that `is_open` and `columns` read
    is_routine: bool = False  # work of ordinary times, which a crisis's own pages leave out


PROVIDERS: list[Callable[[], list[ItemKind]]] = []


def name_columns(fields: str, **others: Any) -> dict[str, Any]:
    return {name: name for name in fields.split()} | others


@cache
def get_kinds() -> dict[str, ItemKind]:
    """Their queries are slow to build, so commands that need none do not."""
    return {kind.name: kind for provider in PROVIDERS for kind in provider()}


@cache
def get_watchers() -> dict[str, list[tuple[ItemKind, Watch]]]:
    """Return the kinds that each change concerns, by `Watch.name`."""
    watchers: dict[str, list[tuple[ItemKind, Watch]]] = {}
    for kind in get_kinds().values():
        for watch in kind.watches:
            watchers.setdefault(watch.name, []).append((kind, watch))
    return watchers
