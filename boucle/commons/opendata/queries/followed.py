"""Queries for followed files: partners' files that are downloaded from a URL and imported again on a schedule."""

from datetime import timedelta

from django.db.models import Count, Q, QuerySet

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

    The result is annotated with `has_vanished`, which is non-zero if the fiche's row is no longer in the file.
    """
    if fiche.origin != Origin.IMPORT:
        return None
    files = select_followed().filter(
        last_run__source=fiche.source, last_run__territory__inward__inside=fiche.territory_id
    )
    return files.annotate(has_vanished=Count("vanished", filter=Q(vanished=fiche))).order_by("-pk").first()
