"""Create and delete restore points."""

import zlib
from datetime import datetime, timedelta

from django.db import connection, transaction
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room
from boucle.foundation.core import clock, formatting, ids
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.restores import Period
from boucle.foundation.server.actions.restores import mark_refilled
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.situations.models import Situation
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
        StoredSetting.objects.get_or_create(name=stored_settings.LAPTOP, defaults={"value": "1"})
        for name, content in copies_queries.iter_parts(cursor, models):
            RestorePart.objects.create(point=point, name=name, rows=zlib.compress(content, 1))


@site_language()
def end_refill(*, point: str, copied_at: datetime) -> None:
    """What the site received after the laptop's last copy is on neither side. Each crisis must answer for that."""
    lost = Period(copied_at, RestorePoint.objects.get(uid=point).restored_at)
    RestorePoint.objects.all().delete()
    mark_refilled(lost=lost)
    text = _("Calls for help sent to the site between %(start)s and %(end)s may be lost. Ask residents to repeat them.")
    text %= {name: formatting.format_compact_datetime(at) for name, at in lost._asdict().items()}
    for room in Room.objects.filter(situation__in=Situation.objects.running()):
        entries.create_entry(room=room, draft=entries.EntryDraft(text, kind=EntryKind.QUESTION, due_at=clock.now()))


def purge_points() -> int:
    return RestorePoint.objects.filter(restored_at__lt=clock.now() - RETENTION).delete()[0]
