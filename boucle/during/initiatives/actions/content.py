"""Save an initiative's own fields, and rebuild the `OpenSpan` rows that index its weekly opening hours."""

from datetime import date, timedelta
from functools import lru_cache
from typing import Any

from django.db import transaction
from django.db.models import Model

from boucle.during.initiatives import enums
from boucle.during.initiatives.engine import hours, semantics
from boucle.during.initiatives.models import Initiative, OpenSpan
from boucle.during.initiatives.queries import fields
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.models import Contribution

CHUNK_SIZE = 500


def save_initiative(contribution: Contribution, content: dict[str, Any]) -> None:
    initiative = fields.get_initiative(contribution) or Initiative(contribution=contribution)
    old_hours = initiative.hours
    is_new = initiative._state.adding
    _set_fields(initiative, content)
    core_actions.save(initiative)
    if is_new:
        core_actions.bulk_insert(_build_spans(initiative))
    elif initiative.hours != old_hours:
        _rebuild_spans(initiative)


def build_initiative(contribution: Contribution, content: dict[str, Any]) -> list[Model]:
    """Return an unsaved initiative and its unsaved opening spans, for a bulk import."""
    initiative = Initiative(contribution=contribution)
    _set_fields(initiative, content)
    return [initiative, *_build_spans(initiative)]


def _set_fields(initiative: Initiative, content: dict[str, Any]) -> None:
    initiative.type = content.get("variety", initiative.type)
    for name in fields.TEXT_FIELDS:
        if name in content:
            setattr(initiative, name, text.clean_line(content[name]))
    for name in ("starts_on", "ends_on"):
        if name in content:
            setattr(initiative, name, date.fromisoformat(content[name]) if content[name] else None)
    if "audiences" in content:
        initiative.audiences = enums.encode_audiences(content["audiences"])
    initiative.is_full = content.get("is_full", initiative.is_full)
    initiative.photo_key = content.get("photo", initiative.photo_key)
    initiative.has_varying_hours = bool(initiative.hours) and semantics.varies_by_week(initiative.hours)


def _rebuild_spans(initiative: Initiative) -> None:
    initiative.spans.all().delete()
    OpenSpan.objects.bulk_create(_build_spans(initiative))


def _build_spans(initiative: Initiative) -> list[OpenSpan]:
    if not initiative.hours:
        return []
    spans = _list_week_spans(initiative.hours, _get_week_start(), initiative.contribution.territory.country)
    return [OpenSpan(initiative_id=initiative.pk, opens=opens, closes=closes) for opens, closes in spans]


@lru_cache(maxsize=512)  # the rows of an import repeat the same few hours
def _list_week_spans(expression: str, monday: date, country: str) -> tuple[tuple[int, int], ...]:
    return tuple(hours.list_week_spans(expression, monday, country))


def _get_week_start() -> date:
    today = clock.today()
    return today - timedelta(days=today.weekday())


def refresh_spans() -> int:
    """Rebuild this week's `OpenSpan` rows for the initiatives whose hours vary (seasons, holidays, sunsets).

    Return the number of initiatives.
    """
    varying = Initiative.objects.filter(has_varying_hours=True).select_related("contribution__territory").order_by("pk")
    count = 0
    for initiative in varying.iterator(chunk_size=CHUNK_SIZE):
        with transaction.atomic():
            _rebuild_spans(initiative)
            # A migration flagged some fixed hours as varying, to force one refresh.
            if not semantics.varies_by_week(initiative.hours):
                varying.filter(pk=initiative.pk, hours=initiative.hours).update(has_varying_hours=False)
        count += 1
    return count
