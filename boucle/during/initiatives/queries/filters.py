"""List filters specific to initiatives, keyed by URL parameter."""

from collections.abc import Callable
from datetime import datetime
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.db.models.lookups import GreaterThan
from django.utils import timezone

from boucle.during.initiatives import enums
from boucle.during.initiatives.models import OpenSpan
from boucle.foundation.core import clock

Rows = QuerySet[Any]
AGE_BITS = sum(enums.AGES)
IMPLIED_BITS = {"families": AGE_BITS, "young": enums.Audience.AGES_12_17.value}


def _filter_by_audience(rows: Rows, value: str) -> Rows:
    """Keep the fiches for the given audience (`public=families`), and the fiches for everybody."""
    bit = enums.encode_audiences([value])
    if value in enums.PARENTS_FILTERS:
        return _filter_for_parents(rows, bit)
    if not bit:
        return rows
    return rows.filter(_match_audiences(bit | IMPLIED_BITS.get(value, 0)) | Q(initiative__audiences=0))


def _filter_for_parents(rows: Rows, age_bit: int) -> Rows:
    """Keep the fiches about children or for families. One that gives no age suits them all, unless it is on babies."""
    is_about_children = Q(theme__slug=enums.CHILDREN_THEME) | Q(theme__parent__slug=enums.CHILDREN_THEME)
    rows = rows.filter(is_about_children | _match_audiences(enums.Audience.FAMILIES | AGE_BITS))
    if not age_bit:
        return rows
    suits_by_default = ~_match_audiences(AGE_BITS)
    if age_bit != enums.Audience.AGES_0_2:
        suits_by_default &= ~Q(theme__slug=enums.BABIES_THEME)
    return rows.filter(_match_audiences(age_bit) | suits_by_default)


def _match_audiences(bits: int) -> Q:
    return Q(GreaterThan(F("initiative__audiences").bitand(bits), 0))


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
