"""Scenes: fixtures whose rows are created once and shared by several tests of a module.

Decorate a function with `@scenes.scene`. Tests request it like any fixture and get a copy of its result. The rows are
created in an outer transaction before the first test that needs them, and each test is rolled back to that point; other
tests do not see them. Tests are grouped by scene, so each is built once. A scene may take other scenes as arguments.

A scene cannot hold a moved clock or files. A test with real transactions (live server, threads) gets its scenes built
for it alone.
"""

import copy
import inspect
from collections.abc import Callable
from itertools import groupby
from typing import Any, TypeVar

import pytest
from django.conf import settings
from django.db import transaction
from django.utils import translation

Made = TypeVar("Made")
MAKER = "makes_scene"


def scene(make: Callable[..., Made]) -> Any:
    """Turn a function that creates rows into a fixture whose rows are created once."""

    def give(db: None, standing_scenes: dict[str, Any], **others: Any) -> Any:
        return copy.deepcopy(standing_scenes[make.__name__])

    named = [inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY) for name in ("db", "standing_scenes")]
    signature = inspect.signature(make)
    give.__signature__ = signature.replace(parameters=[*named, *as_keywords(signature)])
    setattr(give, MAKER, make)
    return pytest.fixture(name=make.__name__)(give)


def as_keywords(signature: inspect.Signature) -> list[inspect.Parameter]:
    return [each.replace(kind=inspect.Parameter.KEYWORD_ONLY) for each in signature.parameters.values()]


def get_scene_builders(test: pytest.Item) -> dict[str, Callable[..., Any]]:
    """Return the builder of each scene that a test uses, by name."""
    fixtures: dict[str, Any] = test._fixtureinfo.name2fixturedefs
    makers = {name: getattr(found[-1].func, MAKER, None) for name, found in sorted(fixtures.items())}
    return {name: make for name, make in makers.items() if make is not None}


def sort_by_scene(tests: list[pytest.Item]) -> list[pytest.Item]:
    """Group each module's tests by scene, those without any first."""
    modules = groupby(tests, key=lambda test: test.nodeid.partition("::")[0])
    return [test for _, group in modules for test in sorted(group, key=lambda test: tuple(get_scene_builders(test)))]


def build_scenes(makers: dict[str, Callable[..., Any]]) -> dict[str, Any]:
    made: dict[str, Any] = {}

    def make(name: str) -> Any:
        if name not in made:
            made[name] = makers[name](**{other: make(other) for other in inspect.signature(makers[name]).parameters})
        return made[name]

    for name in makers:
        make(name)
    return made


class Stage:
    """Holds the rows of one set of scenes at a time, in an open transaction around the tests that want them."""

    def __init__(self) -> None:
        self.makers: dict[str, Callable[..., Any]] = {}
        self.made: dict[str, Any] = {}
        self.around: transaction.Atomic | None = None
        self.connection = transaction.get_connection()

    def show(self, makers: dict[str, Callable[..., Any]], *, is_kept: bool) -> dict[str, Any]:
        """Gives what the scenes made, by name: again what stands already, or anew.

        Where it is not kept, everybody sees the rows, and the test itself deletes them."""
        if makers != self.makers or not is_kept:
            self.clear()
        if makers and self.around is None:
            if is_kept:
                self.connection = transaction.get_connection()
                self.around = transaction.atomic()
                self.around.__enter__()
                self.makers = makers
            with translation.override(settings.LANGUAGE_CODE):
                self.made = build_scenes(makers)
        return self.made

    def clear(self) -> None:
        if self.around is not None and transaction.get_connection() is self.connection:
            transaction.set_rollback(True)
            self.around.__exit__(None, None, None)
        elif (
            self.around is not None
        ):  # the browser has started since: its event loop gives this thread another connection
            self.connection.connection.close()
        self.makers, self.made, self.around = {}, {}, None
