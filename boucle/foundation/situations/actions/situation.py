"""Activate, update, close and reopen situations; permissions are checked in `commons.moderation.actions`.

Visible changes invalidate the cached pages of the territory.
"""

from datetime import date, timedelta
from typing import Any, Unpack
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.core.slugs import build_unique_slug
from boucle.foundation.situations import queries, rules
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation, Template
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

REVIEW_AFTER_REOPENING = timedelta(days=7)
RESERVED_SLUG = "new"  # the creation page's URL
MULTILINE_FIELDS = ("introduction",)
SINGLE_LINE_FIELDS = ("name", "banner")
LIST_FIELDS = ("instructions", "common_searches", "asked_fields")
# An empty list is valid for these, although `full_clean` rejects it.
UNVALIDATED_FIELDS = {"activated_by", *LIST_FIELDS}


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
    locked.archive_rows.all().delete()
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
