"""Writes a content on the initiative's own row, and the stretches of its week."""

from datetime import date, timedelta
from typing import Any

from django.db import transaction

from boucle.during.initiatives import enums
from boucle.during.initiatives.engine import hours as engine
from boucle.during.initiatives.engine import meaning
from boucle.during.initiatives.models import Initiative, OpenSpan
from boucle.during.initiatives.queries import fields
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.models import Contribution

CHUNK = 500


def apply_initiative(contribution: Contribution, content: dict[str, Any]) -> None:
    """Writes the fields that `content` holds; the row is made when it is missing."""
    initiative = fields.initiative(contribution) or Initiative(contribution=contribution)
    before = initiative.hours
    for name in fields.WORDS:
        if name in content:
            setattr(initiative, name, text.clean_line(content[name]))
    for name in ("starts_on", "ends_on"):
        if name in content:
            setattr(initiative, name, date.fromisoformat(content[name]) if content[name] else None)
    if "audiences" in content:
        initiative.audiences = enums.audience_bits(content["audiences"])
    initiative.is_full = content.get("is_full", initiative.is_full)
    initiative.photo_key = content.get("photo", initiative.photo_key)
    initiative.has_varying_hours = bool(initiative.hours) and meaning.varies(initiative.hours)
    initiative.save(force_insert=initiative._state.adding)
    if initiative.hours != before:
        cut_spans(initiative)


def cut_spans(initiative: Initiative) -> None:
    """Writes the stretches of the current week in the place of those before."""
    initiative.spans.all().delete()
    if initiative.hours:
        spans = engine.spans(initiative.hours, monday(), initiative.contribution.territory.country)
        OpenSpan.objects.bulk_create(
            OpenSpan(initiative=initiative, opens=opens, closes=closes) for opens, closes in spans
        )


def monday() -> date:
    today = clock.today()
    return today - timedelta(days=today.weekday())


def refresh_spans() -> int:
    """Cuts the hours with seasons, holidays or sunsets anew for this week; returns how many. Safe to run again."""
    varying = Initiative.objects.filter(has_varying_hours=True).select_related("contribution__territory").order_by("pk")
    count = 0
    for initiative in varying.iterator(chunk_size=CHUNK):
        with transaction.atomic():
            cut_spans(initiative)
            if not meaning.varies(initiative.hours):  # flagged by a migration, for one refresh
                varying.filter(pk=initiative.pk, hours=initiative.hours).update(has_varying_hours=False)
        count += 1
    return count
