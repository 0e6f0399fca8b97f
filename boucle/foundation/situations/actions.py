"""Actions that create and change themes, templates and situations.

Visible changes invalidate the cached pages of the territory.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import Any, Unpack
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import ProtectedError
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.core.slugs import build_unique_slug
from boucle.foundation.situations import queries, rules
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation, Template, Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

DATA_FOLDER = Path(__file__).resolve().parent / "data"
EDITABLE_THEME_FIELDS = ("name_fr", "name_en", "icon", "rank")

REVIEW_AFTER_REOPENING = timedelta(days=7)
RESERVED_SLUG = "new"  # the creation page's URL
MULTILINE_FIELDS = ("introduction",)
SINGLE_LINE_FIELDS = ("name", "banner")
LIST_FIELDS = ("instructions", "common_searches", "asked_fields")
# An empty list is valid for these, although `full_clean` rejects it.
UNVALIDATED_FIELDS = {"activated_by", *LIST_FIELDS}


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


def activate(
    *,
    territory: Territory,
    by: AbstractBaseUser | None,
    template: Template | None = None,
    form_key: UUID | None = None,
    **fields: Unpack[queries.SituationFields],
) -> Situation:
    """Create a situation, with defaults from the template.

    A repeated `form_key` returns the situation that it first created. Raise ValidationError if a field is invalid.
    """
    if replay := form_keys.find_replay(Situation, form_key):
        return replay
    _check_still_hosted(territory)
    values: dict[str, Any] = {**queries.build_template_fields(template, territory), **fields}
    themes = values.pop("themes", [])
    situation = Situation(
        territory=territory, activated_by_id=by.pk if by else None, form_key=form_key, activated_at=clock.now()
    )
    situation.revised_at = situation.activated_at
    _set_fields(situation, values)
    try:
        return _insert_situation(situation, themes)
    except IntegrityError:
        # A concurrent submission of the same form created the row.
        replay = form_keys.find_replay(Situation, form_key)
        if replay is None:
            raise
        return replay


@transaction.atomic
def _insert_situation(situation: Situation, themes: list[Any]) -> Situation:
    situation.slug = _pick_slug(situation)
    situation.full_clean(exclude=UNVALIDATED_FIELDS)
    situation.save(force_insert=True)
    situation.themes.set(themes)
    invalidate_pages(situation)
    return situation


def _pick_slug(situation: Situation) -> str:
    taken = Situation.objects.filter(territory=situation.territory_id).values_list("slug", flat=True)
    return build_unique_slug(situation.name, [RESERVED_SLUG, *taken], default="situation")


def _set_fields(situation: Situation, fields: dict[str, Any]) -> None:
    for name, value in fields.items():
        setattr(situation, name, _clean_value(name, value))


def _clean_value(name: str, value: Any) -> Any:
    if name in MULTILINE_FIELDS:
        return text.clean(value)
    if name in SINGLE_LINE_FIELDS:
        return text.clean_line(value)
    if name in LIST_FIELDS:
        return [line for line in map(text.clean_line, value) if line]
    return value


@transaction.atomic
def update_texts(*, situation: Situation, seen: str = "", **fields: Unpack[queries.SituationFields]) -> Situation:
    """Update a situation's texts, themes and delays. Fail if the situation is closed or a value is invalid.

    `seen` is the value of `rules.get_version` when the user opened the form. Also fail if somebody has saved the texts
    since then.
    """
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    rules.check_version(locked, seen)
    values: dict[str, Any] = {name: value for name, value in fields.items() if name not in {"nature", "themes"}}
    _set_fields(locked, values)
    locked.revised_at = clock.now()
    locked.full_clean(exclude=UNVALIDATED_FIELDS)
    locked.save()
    if "themes" in fields:
        locked.themes.set(fields["themes"])
    invalidate_pages(locked)
    return locked


@transaction.atomic
def change_phase(*, situation: Situation, phase: Phase) -> Situation:
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    if locked.phase != phase:
        locked.phase = phase
        locked.save(update_fields=["phase"])
        invalidate_pages(locked)
    return locked


@transaction.atomic
def postpone_end_review(*, situation: Situation, day: date) -> Situation:
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    rules.check_end_review(day)
    locked.end_review_on = day
    locked.save(update_fields=["end_review_on"])
    return locked


@transaction.atomic
def mark_reminded(*, situation: Situation) -> bool:
    """Record that coordinators were asked whether the situation should end, for its current `end_review_on` date.

    Return False if this was already recorded, or if the situation is closed.
    """
    locked = lock_situation(situation)
    if locked.is_closed or locked.reminded_for == locked.end_review_on:
        return False
    locked.reminded_for = locked.end_review_on
    locked.save(update_fields=["reminded_for"])
    return True


@transaction.atomic
def close(*, situation: Situation, by: AbstractBaseUser, report: dict[str, Any]) -> Situation:
    """Close the situation with the given report. Closing it twice has no effect.

    Its contributions are archived by `commons.moderation.actions.close_situation`.
    """
    locked = lock_situation(situation)
    if locked.is_closed:
        return locked
    locked.closed_at = clock.now()
    locked.closed_by_id = by.pk
    locked.report = report
    locked.phase = Phase.AFTER
    locked.save(update_fields=["closed_at", "closed_by", "report", "phase"])
    invalidate_pages(locked)
    return locked


@transaction.atomic
def reopen(*, situation: Situation, phase: Phase, report: dict[str, Any]) -> Situation:
    """Reopen a closed situation. Its contributions are restored by `commons.moderation.actions.reopen`."""
    _check_still_hosted(situation.territory)
    locked = lock_situation(situation)
    locked.closed_at = locked.closed_by = locked.settled_at = None
    locked.phase = phase
    locked.report = report
    locked.end_review_on = max(locked.end_review_on, clock.today() + REVIEW_AFTER_REOPENING)
    locked.save(update_fields=["closed_at", "closed_by", "settled_at", "phase", "report", "end_review_on"])
    # The next closing saves them again, except those of the listings that have left.
    locked.archive_rows.exclude(uid__in=locked.former_contributions.values("uid")).delete()
    invalidate_pages(locked)
    return locked


@transaction.atomic
def save_report(*, situation: Situation, report: dict[str, Any]) -> None:
    Situation.objects.filter(pk=situation.pk).update(report=report)


@transaction.atomic
def mark_settled(*, situation: Situation) -> Situation:
    """Record that a closed situation has nothing left to archive or hand over."""
    locked = lock_situation(situation)
    if locked.is_closed and locked.settled_at is None:
        locked.settled_at = clock.now()
        locked.save(update_fields=["settled_at"])
    return locked


def lock_situation(situation: Situation) -> Situation:
    return Situation.objects.select_related("territory").select_for_update(of=("self",)).get(pk=situation.pk)


def invalidate_pages(situation: Situation) -> None:
    """Invalidate the situation's territory, and those of the crises around it, whose alerts may name its shelters."""
    around = [each.territory_id for each in queries.list_overlapping(situation.territory)]
    territories_actions.bump_revisions(territory_ids=[situation.territory_id, *around])


def _check_still_hosted(territory: Territory) -> None:
    if territory.has_left:  # its alerts would reach nobody
        raise ValidationError(_("This commune has left the site. Cancel its departure first."))


@transaction.atomic
def save_theme(*, theme: Theme) -> None:
    taken = Theme.objects.values_list("slug", flat=True)
    theme.slug = theme.slug or build_unique_slug(theme.name_fr[:34], taken, default="theme")
    theme.name_en = theme.name_en or theme.name_fr
    theme.save()
    _invalidate_pages()


@transaction.atomic
def delete_theme(*, theme: Theme) -> None:
    """Delete a theme that was added on this site and that nothing uses."""
    if theme.slug in list_bundled_theme_slugs():
        raise ValidationError(_("A standard theme can be renamed, but not deleted."))
    try:
        with transaction.atomic():
            _count, deleted = Theme.objects.filter(pk=theme.pk).delete()
    except ProtectedError:
        deleted = {}
    if set(deleted) != {Theme._meta.label}:  # raising also rolls a cascade back
        raise ValidationError(_("This theme is in use, so it cannot be deleted."))
    _invalidate_pages()


def _invalidate_pages() -> None:
    territories_actions.bump_revisions(territory_ids=list(Territory.objects.open().values_list("pk", flat=True)))
