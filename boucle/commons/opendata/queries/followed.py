"""Queries for followed files: partners' files that are downloaded from a URL and imported again on a schedule."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet

from boucle.commons.opendata.enums import Stage
from boucle.commons.opendata.models import FollowedFile
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution


def select_followed() -> QuerySet[FollowedFile]:
    return FollowedFile.objects.filter(hours__gt=0, last_run__isnull=False).select_related("last_run")


def list_due() -> list[FollowedFile]:
    """Return the files to download now. A file is skipped if its import is running or its situation is closed."""
    idle = select_followed().filter(last_run__situation__closed_at=None).exclude(runs__stage=Stage.WAITING)
    return [each for each in idle if each.tried_at + timedelta(hours=each.hours) <= clock.now()]


def find_for_fiche(fiche: Contribution) -> FollowedFile | None:
    """Return the followed file that a fiche was imported from, or None.

    The result is annotated with `has_vanished` (the fiche's row has left the file) and `says_closed`.
    """
    if fiche.origin != Origin.IMPORT:
        return None
    files = select_followed().filter(
        last_run__source=fiche.source, last_run__territory__inward__inside=fiche.territory_id
    )
    same = FollowedFile.objects.filter(pk=OuterRef("pk"))
    flags = {"has_vanished": Exists(same.filter(vanished=fiche)), "says_closed": Exists(same.filter(closed=fiche))}
    return files.annotate(**flags).order_by("-pk").first()
