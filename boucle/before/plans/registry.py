"""Registry of the panels that other packages add to a section's page."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from boucle.before.plans.models import Section


@dataclass(frozen=True)
class Panel:
    """A template and its context."""

    template: str
    context: dict[str, Any]


PANELS: list[Callable[[Section], Panel | None]] = []


def register_panel(panel: Callable[[Section], Panel | None]) -> None:
    """`panel(section)` returns a Panel to show below the section's text, or None. Idempotent."""
    if panel not in PANELS:
        PANELS.append(panel)


def list_panels(section: Section) -> list[Panel]:
    panels = (panel(section) for panel in PANELS)
    return [panel for panel in panels if panel is not None]
