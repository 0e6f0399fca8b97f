"""How long a shelter's register proves that people are there.

It does while its crisis evacuates somebody. After that, a forgotten register must not keep them from being phoned.
"""

from datetime import datetime, timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery

from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import Zone

STAY_LIFETIME = timedelta(days=3)
ASK_BEFORE = timedelta(days=1)  # the desk is asked to confirm its register this long before a stay lapses


def name_columns(path: str = "") -> dict[str, Any]:
    """Return the annotations that `find_lapse` reads. `path` leads to the shelter."""
    evacuations = Zone.objects.filter(room=OuterRef(f"{path}room"), kind=ZoneKind.EVACUATED)
    is_running = Q(ended_at=None, room__situation__closed_at=None)
    return {
        "is_needed": Exists(evacuations.filter(is_running)),
        "lifted_at": Subquery(evacuations.exclude(ended_at=None).order_by("-ended_at").values("ended_at")[:1]),
        "abandoned_at": Subquery(evacuations.filter(ended_at=None).values("room__situation__closed_at")[:1]),
    }


def find_lapse(row: Any, arrived_at: datetime, confirmed_at: datetime | None) -> datetime | None:
    """Return when a stay stops proving anything, or None while its shelter is needed. `row` has `name_columns`."""
    if row.is_needed:
        return None
    vouched_at: datetime = max(filter(None, [arrived_at, confirmed_at, row.lifted_at, row.abandoned_at]))
    return vouched_at + STAY_LIFETIME
