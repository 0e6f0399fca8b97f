"""A situation starts, changes, ends. Who may is asked above (`commons.moderation.actions`): people stand on this floor.

Each write moves the revision of the territory and of every territory inside it, whose pages show the situation.
"""

from datetime import date, timedelta
from typing import Any, Unpack
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import IntegrityError, transaction
from django.utils.text import slugify

from boucle.foundation.core import clock, text
from boucle.foundation.situations import queries, rules
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation, Template
from boucle.foundation.territories import actions as territories
from boucle.foundation.territories.models import Territory

SLUG_LENGTH = 60
REVIEW_AFTER_REOPENING = timedelta(days=7)
RESERVED = "new"  # the address where a situation is made
LONG_TEXTS = ("introduction",)
LINES = ("name", "banner")
LISTS = ("instructions", "common_searches", "asked_fields")
UNCHECKED = {"activated_by", *LISTS}  # an empty list is a list


def activate(
    *,
    territory: Territory,
    by: AbstractBaseUser | None,
    template: Template | None = None,
    form_key: UUID | None = None,
    **fields: Unpack[queries.Fields],
) -> Situation:
    """Opens a situation: what `fields` leaves out comes from the template. The same form key again gives the same one.

    Raises ValidationError with a sentence per field.
    """
    replay = Situation.objects.filter(form_key=form_key).first() if form_key else None
    if replay is not None:
        return replay
    chosen: dict[str, Any] = {**queries.fields_of(template, territory), **fields}
    themes = chosen.pop("themes", [])
    situation = Situation(
        territory=territory, activated_by_id=by.pk if by else None, form_key=form_key, activated_at=clock.now()
    )
    situation.revised_at = situation.activated_at
    write_fields(situation, chosen)
    try:
        return start(situation, themes)
    except IntegrityError:
        # Two sendings of the same form raced: the other one made the row.
        replay = Situation.objects.filter(form_key=form_key).first() if form_key else None
        if replay is None:
            raise
        return replay


@transaction.atomic
def start(situation: Situation, themes: list[Any]) -> Situation:
    situation.slug = free_slug(situation)
    situation.full_clean(exclude=UNCHECKED)
    situation.save(force_insert=True)
    situation.themes.set(themes)
    show(situation)
    return situation


def free_slug(situation: Situation) -> str:
    """From the name: `coupures-d-electricite`, then `coupures-d-electricite-2`."""
    base = slugify(situation.name.replace("’", " ").replace("'", " "))[: SLUG_LENGTH - 5].strip("-") or "situation"
    taken = {RESERVED, *Situation.objects.filter(territory=situation.territory_id).values_list("slug", flat=True)}
    numbered = (f"{base}-{number}" for number in range(2, len(taken) + 3))
    return next(slug for slug in (base, *numbered) if slug not in taken)


def write_fields(situation: Situation, fields: dict[str, Any]) -> None:
    for name, value in fields.items():
        setattr(situation, name, cleaned(name, value))


def cleaned(name: str, value: Any) -> Any:
    if name in LONG_TEXTS:
        return text.clean(value)
    if name in LINES:
        return text.clean_line(value)
    if name in LISTS:
        return [line for line in map(text.clean_line, value) if line]
    return value


@transaction.atomic
def update_texts(*, situation: Situation, seen: str = "", **fields: Unpack[queries.Fields]) -> Situation:
    """Writes the texts, themes and delays again; nature and territory never change. `seen` refuses a stale form.

    Raises rules.NotPossible when it is closed or the form is stale, ValidationError with a sentence per field.
    """
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    rules.check_fresh(locked, seen)
    chosen: dict[str, Any] = {name: value for name, value in fields.items() if name not in {"nature", "themes"}}
    write_fields(locked, chosen)
    locked.revised_at = clock.now()
    locked.full_clean(exclude=UNCHECKED)
    locked.save()
    if "themes" in fields:
        locked.themes.set(fields["themes"])
    show(locked)
    return locked


@transaction.atomic
def change_phase(*, situation: Situation, phase: Phase) -> Situation:
    """Before, during, after; the same phase again changes nothing. Raises rules.NotPossible when it is closed."""
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    if locked.phase != phase:
        locked.phase = phase
        locked.save(update_fields=["phase"])
        show(locked)
    return locked


@transaction.atomic
def postpone_end_review(*, situation: Situation, day: date) -> Situation:
    """Another day to decide whether it ends. Raises rules.NotPossible for a past day, or when it is closed."""
    locked = lock_situation(situation)
    rules.check_situation_open(locked)
    rules.check_end_review(day)
    locked.end_review_on = day
    locked.save(update_fields=["end_review_on"])
    return locked


@transaction.atomic
def mark_reminded(*, situation: Situation) -> bool:
    """Notes that the coordinators were written about this end review; False when it was already so."""
    locked = lock_situation(situation)
    if locked.is_closed or locked.reminded_for == locked.end_review_on:
        return False
    locked.reminded_for = locked.end_review_on
    locked.save(update_fields=["reminded_for"])
    return True


@transaction.atomic
def close(*, situation: Situation, by: AbstractBaseUser, report: dict[str, Any]) -> Situation:
    """Closes it, with the figures of that day. Already closed: nothing changes.

    What its fiches become is decided above, see `commons.moderation.actions.close_situation`.
    """
    locked = lock_situation(situation)
    if locked.is_closed:
        return locked
    locked.closed_at, locked.closed_by_id, locked.report, locked.phase = clock.now(), by.pk, report, Phase.AFTER
    locked.save(update_fields=["closed_at", "closed_by", "report", "phase"])
    show(locked)
    return locked


@transaction.atomic
def reopen(*, situation: Situation, phase: Phase, report: dict[str, Any]) -> Situation:
    """Undo `close`. Its fiches are restored above, see `commons.moderation.actions.reopen`."""
    locked = lock_situation(situation)
    locked.closed_at = locked.closed_by = locked.settled_at = None
    locked.phase, locked.report = phase, report
    locked.end_review_on = max(locked.end_review_on, clock.today() + REVIEW_AFTER_REOPENING)
    locked.save(update_fields=["closed_at", "closed_by", "settled_at", "phase", "report", "end_review_on"])
    locked.archive_rows.all().delete()
    show(locked)
    return locked


@transaction.atomic
def save_report(*, situation: Situation, report: dict[str, Any]) -> None:
    Situation.objects.filter(pk=situation.pk).update(report=report)


@transaction.atomic
def settle_situation(*, situation: Situation) -> Situation:
    """Notes that nothing of a closed situation is left to archive or to hand over."""
    locked = lock_situation(situation)
    if locked.is_closed and locked.settled_at is None:
        locked.settled_at = clock.now()
        locked.save(update_fields=["settled_at"])
    return locked


def lock_situation(situation: Situation) -> Situation:
    return Situation.objects.select_related("territory").select_for_update(of=("self",)).get(pk=situation.pk)


def show(situation: Situation) -> None:
    """Pages of the territory and of all those inside are made again."""
    inside = Territory.objects.filter(outward__outside=situation.territory_id, is_open=True)
    ids = {situation.territory_id, *inside.values_list("pk", flat=True)}
    territories.bump_revisions(territory_ids=sorted(ids))
