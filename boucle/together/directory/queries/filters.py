"""Filters of the directory's list of actors (people and organisations), by query parameter."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.foundation.actors.enums import Role, Side
from boucle.foundation.actors.models import Subject

Rows = QuerySet[Any]
OPEN_DATA_PARAM = "donnees"


def _filter_by_role(rows: Rows, value: str) -> Rows:
    return rows.filter(actor__role=value) if value in Role.values else rows


def _filter_by_theme(side: Side, rows: Rows, value: str) -> Rows:
    """Keep the actors who know (`sait=eau`), seek (`cherche=eau`) or offer (`offre=eau`) the given theme."""
    return rows.filter(Exists(Subject.objects.filter(actor=OuterRef("pk"), side=side, theme__slug=value)))


def _filter_shared(rows: Rows, value: str) -> Rows:
    """If `value` is "1", keep only the actors who agreed to open data.

    A person who has withdrawn their consent to be listed is left out too.
    """
    agreed = Q(actor__is_person=False) | Q(actor__agreed_at__isnull=False)
    return rows.filter(agreed, actor__is_shared=True) if value == "1" else rows


FILTERS: dict[str, Callable[[Rows, str], Rows]] = {
    "role": _filter_by_role,
    "sait": partial(_filter_by_theme, Side.KNOWS),
    "cherche": partial(_filter_by_theme, Side.SEEKS),
    "offre": partial(_filter_by_theme, Side.OFFERS),
    OPEN_DATA_PARAM: _filter_shared,
}
