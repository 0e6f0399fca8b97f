"""Apply content to a contribution and record its revisions."""

from typing import Any

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, text, tiles
from boucle.foundation.lifecycle import queries, registry
from boucle.foundation.lifecycle.enums import Role
from boucle.foundation.lifecycle.models import Contribution, Revision
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.territories.models import Territory


def set_shared_fields(contribution: Contribution, content: dict[str, Any]) -> None:
    for name in ("title", "address", "language"):
        if name in content:
            setattr(contribution, name, text.clean_line(content[name]))
    if "text" in content:
        contribution.text = text.clean(content["text"])
    if "theme" in content:
        contribution.theme = situations_queries.get_theme(content["theme"]) if content["theme"] else None
    if "territory" in content and content["territory"] != (
        contribution.territory.code if contribution.territory_id else ""
    ):
        contribution.territory = Territory.objects.get(code=content["territory"])
    if "lat" in content and "lon" in content:
        _set_location(contribution, content["lat"], content["lon"])


def _set_location(contribution: Contribution, lat: float | None, lon: float | None) -> None:
    has_point = lat is not None and lon is not None
    contribution.lat, contribution.lon = (lat, lon) if has_point else (None, None)
    contribution.tile = tiles.encode(lat, lon) if lat is not None and lon is not None else None


def list_changed_fields(contribution: Contribution, content: dict[str, Any]) -> list[str]:
    current = queries.get_content(contribution)
    return sorted(name for name, value in content.items() if name in current and current[name] != value)


def apply_content(contribution: Contribution, content: dict[str, Any]) -> None:
    set_shared_fields(contribution, content)
    save_with_kind(contribution, content)


def save_with_kind(contribution: Contribution, content: dict[str, Any]) -> None:
    core_actions.save(contribution)
    registry.get_kind(contribution.kind).apply(contribution, content)


def append_revision(contribution: Contribution, content: dict[str, Any], role: Role, *, is_waiting: bool) -> Revision:
    last = contribution.revisions.order_by("-number").values_list("number", flat=True).first() or 0
    return create_revision(contribution, content, role, number=last + 1, is_waiting=is_waiting)


def create_revision(
    contribution: Contribution, content: dict[str, Any], role: Role, *, number: int, is_waiting: bool
) -> Revision:
    revision = Revision(
        contribution=contribution,
        number=number,
        content=content,
        role=role,
        created_at=clock.now(),
        is_waiting=is_waiting,
    )
    core_actions.insert(revision)
    return revision
