"""Options of the drop-down menus in a list's filter form."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Choice:
    value: str
    label: Any  # may be lazy
    is_chosen: bool


def list_choices(chosen: str, all_label: Any, offered: Iterable[tuple[str, Any]]) -> list[Choice]:
    """Return the `offered` options, preceded by an empty option labelled `all_label`."""
    return build_choices(chosen, [("", all_label), *offered])


def build_choices(chosen: str, offered: Iterable[tuple[str, Any]]) -> list[Choice]:
    return [Choice(value, label, value == chosen) for value, label in offered]
