"""List filters specific to initiatives, keyed by URL parameter."""

from collections.abc import Callable
from datetime import datetime
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils import timezone

from boucle.during.initiatives import enums
from boucle.during.initiatives.models import OpenSpan
from boucle.foundation.core import clock

Rows = QuerySet[Any]


def _filter_by_audience(rows: Rows, value: str) -> Rows:
    """Keep the fiches for the given audience (`public=families`), and the fiches for everybody."""
    bit = enums.encode_audiences([value])
    if not bit:
        return rows
    wanted: Rows = rows.alias(wanted=F("initiative__audiences").bitand(bit))
    return wanted.filter(Q(wanted=bit) | Q(initiative__audiences=0))


def _filter_by_side(rows: Rows, value: str) -> Rows:
    """Keep the fiches for people who need help (`cote=need`) or offer it (`cote=give`), and those for both."""
    if value not in {enums.Side.NEED, enums.Side.GIVE}:
        return rows
    return rows.filter(initiative__side__in=[value, enums.Side.BOTH])


def _filter_by_type(rows: Rows, value: str) -> Rows:
    return rows.filter(initiative__type=value) if value in enums.InitiativeType.values else rows


def _filter_open_now(rows: Rows, value: str) -> Rows:
    return rows.filter(_build_open_condition(clock.now())) if value == "1" else rows


def _build_open_condition(at: datetime) -> Q:
    local = timezone.localtime(at)
    minute = local.weekday() * 24 * 60 + local.hour * 60 + local.minute
    spans = OpenSpan.objects.filter(initiative=OuterRef("pk"), opens__lte=minute, closes__gt=minute)
    day = local.date()
    has_started = Q(initiative__starts_on__isnull=True) | Q(initiative__starts_on__lte=day)
    has_not_ended = Q(initiative__ends_on__isnull=True) | Q(initiative__ends_on__gte=day)
    return Q(Exists(spans)) & has_started & has_not_ended


FILTERS: dict[str, Callable[[Rows, str], Rows]] = {
    "public": _filter_by_audience,
    "cote": _filter_by_side,
    "genre": _filter_by_type,
    "ouvert": _filter_open_now,
}
