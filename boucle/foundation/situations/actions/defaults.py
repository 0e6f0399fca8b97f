"""Load the bundled themes and templates, at installation and after an update."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from django.db import transaction

from boucle.foundation.situations.models import Template, Theme

DATA_FOLDER = Path(__file__).resolve().parent.parent / "data"
EDITABLE_THEME_FIELDS = ("name_fr", "name_en", "icon", "rank")


@dataclass(frozen=True)
class LoadResult:
    created: int
    changed: int


def _read_data_file(name: str) -> list[dict[str, Any]]:
    rows: list[dict[str, Any]] = json.loads((DATA_FOLDER / name).read_text(encoding="utf-8"))
    return rows


@transaction.atomic
def load_themes() -> LoadResult:
    """Add or update the bundled themes, keeping local themes and the fields that an administrator can edit."""
    themes = {theme.slug: theme for theme in Theme.objects.all()}
    roots = _upsert_by_slug(Theme, themes, _iter_theme_rows(_read_data_file("themes.json"), themes, parent=None))
    below = _upsert_by_slug(
        Theme,
        themes,
        (
            row
            for root in _read_data_file("themes.json")
            for row in _iter_theme_rows(root["children"], themes, themes[root["slug"]])
        ),
    )
    return LoadResult(roots.created + below.created, roots.changed + below.changed)


def list_bundled_theme_slugs() -> set[str]:
    return {theme["slug"] for root in _read_data_file("themes.json") for theme in (root, *root["children"])}


def _iter_theme_rows(
    rows: list[dict[str, Any]], themes: dict[str, Theme], parent: Theme | None
) -> Iterator[dict[str, Any]]:
    for rank, row in enumerate(rows):
        names = {key: row[key] for key in ("slug", "name_fr", "name_en", "inclusion")}
        icon = row.get("icon") or (parent.icon if parent else "liens")
        existing = themes.get(row["slug"])
        local = {name: getattr(existing, name) for name in EDITABLE_THEME_FIELDS} if existing else {}
        yield {**names, "icon": icon, "parent_id": parent.pk if parent else None, "rank": rank, **local}


@transaction.atomic
def load_templates() -> LoadResult:
    templates = {template.slug: template for template in Template.objects.all()}
    return _upsert_by_slug(Template, templates, iter(_read_data_file("templates.json")))


def _upsert_by_slug(model: Any, existing: dict[str, Any], rows: Iterator[dict[str, Any]]) -> LoadResult:
    new = []
    changed = []
    for row in rows:
        instance = existing.get(row["slug"])
        if instance is None:
            new.append(model(**row))
        elif any(getattr(instance, name) != value for name, value in row.items()):
            vars(instance).update(row)
            changed.append(instance)
    for created in model._default_manager.bulk_create(new):
        existing[created.slug] = created
    for stale in changed:
        stale.save()
    return LoadResult(len(new), len(changed))
