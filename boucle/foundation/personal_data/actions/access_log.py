"""Write who saw personal data. Each kind of record has its own table of accesses, which is purged with it."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from django.db.models import Model

from boucle.foundation.core import clock

SAME_READING = timedelta(minutes=10)  # a page that refreshes itself is logged once in this time


def record(table: type[Model], subjects: Iterable[dict[str, Any]], *, is_live: bool = False, **reader: Any) -> None:
    """Add a row for each subject. `reader` holds the columns that the rows share.

    With `is_live`, skip the subjects already logged for this reader within `SAME_READING`.
    """
    now = clock.now()
    new = list(subjects)
    if new and is_live:
        columns = list(new[0])
        asked = {f"{name}__in": {each[name] for each in new} for name in columns}
        recent = table._default_manager.filter(at__gt=now - SAME_READING, **reader, **asked)
        logged = set(recent.values_list(*columns))
        new = [each for each in new if tuple(each[name] for name in columns) not in logged]
    table._default_manager.bulk_create(table(at=now, **reader, **each) for each in new)
