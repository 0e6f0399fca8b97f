"""The theme tree: a few dozen rows, loaded whole in one query."""

import functools
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from boucle.foundation.core import fast_select
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import revision_cache


@dataclass(frozen=True)
class Branch:
    theme: Theme
    children: tuple["Branch", ...] = ()

    def list_themes(self) -> list[Theme]:
        return [self.theme, *(theme for child in self.children for theme in child.list_themes())]


def get_theme_tree(territory: Territory | None = None) -> list[Branch]:
    """Return the root branches. Their `Theme` instances are shared between requests and must not be modified.

    With a territory, they are read once for each of its revisions, which editing a theme raises.
    """
    if territory:
        return list(revision_cache.get_or_compute(territory, "themes", get_theme_tree))
    return list(_build_tree(_fetch_theme_rows()))


def _fetch_theme_rows() -> fast_select.Rows:
    return fast_select.fetch_rows(Theme, "ORDER BY rank, slug")


@functools.lru_cache(maxsize=1)
def _build_themes(rows: fast_select.Rows) -> list[Theme]:
    return fast_select.build_instances(Theme, rows)


@functools.lru_cache(maxsize=1)
def _build_tree(rows: fast_select.Rows) -> list[Branch]:
    below: dict[int | None, list[Theme]] = defaultdict(list)
    for theme in _build_themes(rows):
        below[theme.parent_id].append(theme)
    return [_build_branch(theme, below) for theme in below[None]]


def _build_branch(theme: Theme, below: dict[int | None, list[Theme]]) -> Branch:
    return Branch(theme, tuple(_build_branch(child, below) for child in below.get(theme.pk, ())))


def get_theme(slug: str) -> Theme:
    """Return an instance that is not shared with other requests, or raise `Theme.DoesNotExist`."""
    theme = fast_select.get_by_unique_field(Theme, "slug", slug)
    if theme is None:
        raise Theme.DoesNotExist(slug)
    return theme


def list_root_themes() -> list[Theme]:
    return [branch.theme for branch in get_theme_tree()]


def build_theme_choices(branches: Iterable[Branch], depth: int = 0, indent: str = "\u2003") -> list[tuple[str, str]]:
    """Return (slug, indented name) pairs. The default indent is an em space, which browsers do not collapse."""
    choices: list[tuple[str, str]] = []
    for each in branches:
        choices.append((each.theme.slug, indent * depth + each.theme.name))
        choices += build_theme_choices(each.children, depth + 1, indent)
    return choices


def map_theme_parents() -> dict[int, int | None]:
    return {theme.pk: theme.parent_id for theme in _build_themes(_fetch_theme_rows())}


def list_theme_subtree_ids(theme: Theme | int) -> list[int]:
    top = theme.pk if isinstance(theme, Theme) else theme
    parents = map_theme_parents()
    return sorted(parent for parent in parents if _is_in_subtree(parent, top, parents))


def _is_in_subtree(theme_id: int | None, top: int, parents: dict[int, int | None]) -> bool:
    seen: set[int] = set()
    while theme_id is not None and theme_id not in seen:
        if theme_id == top:
            return True
        seen.add(theme_id)
        theme_id = parents.get(theme_id)
    return False
