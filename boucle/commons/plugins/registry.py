"""What an optional package adds to the site's menus, set-up, departures and open data.

Each has a `plugin.py`, whose `Plugin` its `apps.py` registers. The site reads them with `list_plugins`.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any, NamedTuple

from django.db.models import Model, QuerySet

from boucle.commons.opendata.datasets.engine import Dataset
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory

Records = Callable[[Sequence[int]], QuerySet[Any]]  # selects what lies in these territories


class MenuGroup(StrEnum):
    """The groups of the staff menu to which a plugin's tool may belong."""

    PLAN = "plan"
    LESSONS = "lessons"
    PARTICIPATION = "participation"


@dataclass(frozen=True, eq=False)
class Tool:
    """What a territory may do without. The staff menu shows it once it is switched on or holds data.

    If two plugins give a tool the same key, it is one tool, with the records and pages of both.
    """

    key: str  # stored in `Territory.tools`
    label: Any  # lazy translation
    summary: Any  # lazy translation
    icon: str
    route: str  # of its first page, which takes a territory's slug
    records: Sequence[Records]
    former_keys: Sequence[str] = ()  # of the tools merged into it, which may still be stored or posted
    is_default: bool = False  # it is on until it is switched off
    group: MenuGroup | None = None  # None: the site's menu places it
    pages: Sequence[str] = ()  # dotted paths of lists of URL patterns; its menu item is highlighted on those pages

    @property
    def keys(self) -> set[str]:
        return {self.key, *self.former_keys}

    @property
    def off_key(self) -> str:
        return f"no_{self.key}"

    def is_on(self, territory: Territory) -> bool:
        stored = territory.tools.split()
        return self.off_key not in stored if self.is_default else not self.keys.isdisjoint(stored)


class Method(NamedTuple):
    """Something that a tool does, under the name by which people know it."""

    label: Any  # lazy translation
    summary: Any  # lazy translation
    route: str  # takes a territory's slug
    query: str = ""


class FirstStep(NamedTuple):
    """A step of the site's set-up. It is done once any of `records` has a row."""

    key: str
    title: Any  # lazy translation
    summary: Any  # lazy translation
    route: str  # takes a territory's slug
    records: Sequence[QuerySet[Any]]


@dataclass(frozen=True)
class Entry:
    """A link of the residents' menu or of the footer."""

    label: Any  # lazy translation
    route: str
    namespaces: tuple[str, ...] = ()  # the entry is current on their routes
    in_territory: bool = True  # its route takes the territory's slug
    needs_email: bool = False


class Shortcut(NamedTuple):
    """A link of the residents' menu, which is there only if the territory has published its page."""

    label: Any  # lazy translation
    route: str  # takes a slug
    select_slugs: Callable[[Territory], QuerySet[Any, Any]]  # the first is used


class Link(NamedTuple):
    label: Any  # text, or a lazy translation
    url: str


@dataclass(frozen=True)
class Project:
    """A row of the staff's list of participation projects."""

    title: str
    url: str
    kind: str
    icon: str
    status: str = ""
    is_over: bool = False
    held_at: datetime | None = None


@dataclass(frozen=True)
class Holding:
    """A column that names a user, and that must change when they leave. `territory` and `title` are lookup paths."""

    rows: QuerySet[Any]
    column: str
    territory: str = "contribution__territory"
    label: Any = ""  # lazy translation
    title: str = "contribution__title"

    def select_in(self, places: QuerySet[Territory]) -> QuerySet[Any]:
        return self.rows.filter(**{f"{self.territory}__in": places})

    def select(self, user: User, places: QuerySet[Territory]) -> QuerySet[Any]:
        return self.select_in(places).filter(**{self.column: user})


def _list_nothing(place: Territory) -> Iterable[Any]:
    return ()


def _open_nothing(code: str) -> str:
    return ""


@dataclass(frozen=True, kw_only=True)
class Plugin:
    rank: int  # lower ones come first in lists and menus
    tools: Sequence[Tool] = ()
    methods: Sequence[Method] = ()
    first_steps: Sequence[FirstStep] = ()
    main_menu: Sequence[Entry] = ()
    footer: Sequence[Entry] = ()
    shortcuts: Sequence[Shortcut] = ()
    list_readings: Callable[[Territory], Iterable[Link]] = _list_nothing  # for the home page
    list_projects: Callable[[Territory], Iterable[Project]] = _list_nothing
    find_code_url: Callable[[str], str] = _open_nothing  # what a code from a letter or a screen opens, or ""
    owned: Sequence[Holding] = ()  # given to the successor of a member who leaves
    teams: Sequence[Holding] = ()  # rows that are deleted when their member leaves
    datasets: Sequence[Dataset] = ()


_plugins: list[Plugin] = []


def register_plugin(plugin: Plugin) -> None:
    _plugins.append(plugin)


def list_plugins() -> list[Plugin]:
    return sorted(_plugins, key=lambda plugin: plugin.rank)


def select_in(model: type[Model], path: str = "territory", **conditions: Any) -> Records:
    """Return a tool's `Records`. `path` leads from the model to its territory."""
    return lambda places: model._default_manager.filter(**{f"{path}__outward__outside__in": places}, **conditions)
