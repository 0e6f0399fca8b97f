"""Remember for a time, as keyed hashes, whom an import must not add again."""

from collections.abc import Iterable
from datetime import timedelta

from boucle.foundation.core import clock
from boucle.foundation.personal_data.actions import columns, endings
from boucle.foundation.personal_data.models import Suppression

RETENTION = timedelta(days=3 * 365)


def suppress(digests: Iterable[str]) -> None:
    unique = sorted(set(digests))
    if unique:
        endings.record("suppression", digests=unique)
    rows = [Suppression(digest=each, at=clock.now()) for each in unique]
    Suppression.objects.bulk_create(rows, update_conflicts=True, unique_fields=["digest"], update_fields=["at"])


def purge() -> int:
    return columns.delete(Suppression.objects.filter(at__lt=clock.now() - RETENTION))
