"""Create and delete restore points."""

import zlib
from datetime import datetime, timedelta

from django.db import connection, transaction

from boucle.foundation.core import clock, ids
from boucle.standby.copies import queries as copies_queries
from boucle.standby.copies import tables
from boucle.standby.journals import policies
from boucle.standby.models import Laptop, RestorePart, RestorePoint

RETENTION = timedelta(days=30)


def create_point(*, made_at: datetime, has_laptop: bool, **_signal: object) -> None:
    """Keep the rows being restored, so that the laptop can tell which ones the site has lost."""
    if not (has_laptop or Laptop.objects.filter(paired_at__isnull=False, revoked_at=None).exists()):
        return
    models = policies.list_shared_models()
    with transaction.atomic(), connection.cursor() as cursor:
        point = RestorePoint.objects.create(
            uid=ids.uuid7(), made_at=made_at, restored_at=clock.now(), version=tables.get_version()
        )
        for name, content in copies_queries.iter_parts(cursor, models):
            RestorePart.objects.create(point=point, name=name, rows=zlib.compress(content, 1))


def purge_points() -> int:
    return RestorePoint.objects.filter(restored_at__lt=clock.now() - RETENTION).delete()[0]
