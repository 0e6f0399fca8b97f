"""Store and purge water heights."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Max

from boucle.before.plans.triggers import actions as triggers_actions
from boucle.during.crisis import actions
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import GaugeReading, Source
from boucle.during.crisis.sources.gauges import queries
from boucle.foundation.core import clock

RETENTION = timedelta(days=30)
MAX_CLOCK_SKEW = timedelta(minutes=10)


def find_resume_time(sources: Sequence[Source]) -> datetime:
    """Return the time from which to fetch water heights.

    It is a few hours (`MAX_AGE`) before the latest stored measurement, because stations correct recent measurements.
    """
    start = clock.now() - queries.CHART_PERIOD
    latest = [source.readings.aggregate(at=Max("measured_at"))["at"] or start for source in sources]
    return max(start, min(latest) - queries.MAX_AGE)


def save_heights(*, source: Source, heights: Mapping[datetime, int]) -> str:
    """Save water heights. Return an error code if the station has gone silent, and otherwise ""."""
    now = clock.now()
    readings = [
        GaugeReading(source=source, measured_at=at, height_mm=height)
        for at, height in heights.items()
        if at <= now + MAX_CLOCK_SKEW
    ]
    GaugeReading.objects.bulk_create(
        readings, update_conflicts=True, unique_fields=["source", "measured_at"], update_fields=["height_mm"]
    )
    if readings:
        actions.announce_change(lambda: source.territory_id)
    return "" if any(now - each.measured_at <= queries.MAX_AGE for each in readings) else "outdated"


@transaction.atomic
def name_station(*, station: str, name: str) -> None:
    """Set the name of the station's gauges and triggers, if they were added with only a station code."""
    Source.objects.filter(type=SourceType.GAUGE, query=station, name=station).update(name=name)
    triggers_actions.name_station(station=station, name=name)


def purge_readings() -> int:
    return GaugeReading.objects.filter(measured_at__lt=clock.now() - RETENTION).delete()[0]
