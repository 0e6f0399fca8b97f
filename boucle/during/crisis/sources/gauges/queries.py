"""Water heights, and the thresholds that plans set on them."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery

from boucle.before.plans.models import Plan, Trigger
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import GaugeReading, Source
from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

CHART_PERIOD = timedelta(days=3)
MAX_AGE = timedelta(hours=3)  # an older measurement is out of date; stations report in batches


@dataclass(frozen=True)
class Gauge:
    source: Source
    latest: GaugeReading | None

    @property
    def is_current(self) -> bool:
        return self.latest is not None and clock.now() - self.latest.measured_at <= MAX_AGE


def list_gauges(territory: Territory) -> list[Gauge]:
    """Return the enabled gauges of a territory, its ancestors and its descendants. Each station is listed once."""
    near = Q(territories_queries.match_within([territory.pk])) | territories_queries.match_containing(territory.pk)
    latest = GaugeReading.objects.filter(source=OuterRef("pk")).order_by("-measured_at").values("pk")[:1]
    sources: QuerySet[Any] = Source.objects.filter(near, type=SourceType.GAUGE, is_on=True)
    found = list(sources.annotate(latest_id=Subquery(latest)))
    readings = GaugeReading.objects.in_bulk([each.latest_id for each in found])
    return list({each.query: Gauge(each, readings.get(each.latest_id)) for each in found}.values())


def list_plan_gauges(plan: Plan) -> list[Gauge]:
    places = Territory.objects.filter(pk__in=plan.place_ids)
    return list({gauge.source.query: gauge for place in places for gauge in list_gauges(place)}.values())


def list_readings(source: Source) -> list[GaugeReading]:
    return list(source.readings.filter(measured_at__gte=clock.now() - CHART_PERIOD))


def find_recent_peak(station: str) -> GaugeReading | None:
    """Return the station's highest measurement within `MAX_AGE`.

    A plan's triggers compare this peak with their threshold. Unlike the latest height, the peak catches a rise between
    two polls, and does not fire repeatedly when the level hovers around the threshold.
    """
    readings = GaugeReading.objects.filter(source__query=station, source__is_on=True)
    return readings.filter(measured_at__gte=clock.now() - MAX_AGE).order_by("-height_mm", "-measured_at").first()


def list_thresholds(station: str) -> list[Trigger]:
    return list(Trigger.objects.filter(station=station).select_related("scenario__plan"))
