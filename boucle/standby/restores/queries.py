"""Detect that the site went back in time, and read its restore point.

`since` is the time of the copy on which the laptop's data rests, by the site's clock. It is empty if there is none.
"""

import zlib
from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext as _

from boucle.standby.copies import queries as copies_queries
from boucle.standby.copies import tables
from boucle.standby.models import Laptop, RestorePoint


def is_site_behind(since: str) -> bool:
    return bool(since) and not Laptop.objects.filter(served_at__gte=datetime.fromisoformat(since)).exists()


def find_point(since: str) -> RestorePoint | None:
    """A backup made after the laptop's copy is no common state: its newer rows would pass for deleted ones."""
    return RestorePoint.objects.filter(made_at__lte=datetime.fromisoformat(since), version=tables.get_version()).first()


def iter_parts(point: RestorePoint) -> Iterator[copies_queries.Part]:
    for pk in list(point.parts.values_list("pk", flat=True)):
        part = point.parts.get(pk=pk)
        yield part.name, zlib.decompress(part.rows)


def format_restored_error() -> str:
    return _(
        "The site was restored from a backup. Nothing was changed. Connect the laptop to the site, so that it can "
        "send everything that is missing."
    )
