"""The closed roads and the flooded or evacuated zones that are published and in force."""

from collections.abc import Iterator
from typing import Any

import shapely
from django.db.models import Max, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.datasets import engine, shared
from boucle.commons.opendata.datasets.engine import Field, Row, Selection, Summary
from boucle.during.crisis.enums import Topic, ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.models import Notice, Zone
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

ORDERS_START = 10**12  # rows are paged by one number, and orders follow the notices
FIELDS = (
    shared.ID,
    Field("kind", _("road (closed road), flood (flooded zone) or evacuated (evacuated zone)")),
    Field("title", _("title of the notice")),
    Field("text", _("details, in Markdown")),
    *shared.PLACE,
    Field("since", _("start, UTC"), "datetime"),
    Field("until", _("expected end, UTC; empty if unknown"), "datetime"),
    Field("verified_at", _("last verification, UTC"), "datetime"),
    shared.URL,
    Field("wkt", _("line or outline as WKT, WGS 84; empty if only a point is known")),
)


def _select_notices(territory: Territory) -> QuerySet[Notice]:
    public = Notice.objects.filter(contribution__in=shared.select_public("notice", territory), is_denial=False)
    return public.filter(Q(topic=Topic.ROAD) | Q(zone__isnull=False))


def _list_in_force(territory: Territory) -> list[Notice]:
    notices = _select_notices(territory) & Notice.objects.published()
    rows = notices.select_related("contribution__territory", "zone").order_by("pk")
    return [notice for notice in rows if not notices_queries.is_over(notice)]


def iter_rows(territory: Territory, selection: Selection) -> Iterator[Row]:
    orders = _select_evacuations(territory).filter(ended_at=None)
    return engine.filter_rows([*map(_build_row, _list_in_force(territory)), *map(_build_order_row, orders)], selection)


def _select_evacuations(territory: Territory) -> QuerySet[Any]:
    """Select the evacuations that their alert publishes, rather than a notice."""
    real = Situation.objects.public().filter(match_within([territory.pk]))
    zones = Zone.objects.filter(kind=ZoneKind.EVACUATED, notice=None, room__situation__in=real)
    announced = zones.annotate(verified_at=Max("alerts__sent_at")).exclude(verified_at=None)
    return announced.select_related("room__situation__territory").order_by("pk")


def _build_order_row(zone: Any) -> Row:
    place = zone.room.situation.territory
    shape = shapes.load_shape(zone.geometry) if zone.geometry else None
    values = {
        "id": str(zone.uid),
        "kind": zone.kind,
        "title": zone.title,
        "text": zone.where,
        **shared.serialize_place(place, "", *(shapes.find_centre(shape) if shape else (None, None))),
        "since": zone.created_at,
        "until": None,
        "verified_at": zone.verified_at,
        "url": shared.build_url("crisis:public_alerts", place.slug),
        "wkt": shapely.to_wkt(shape) if shape else "",
    }
    return Row((ORDERS_START + zone.pk,), values, (zone.created_at, None), shape)


def _build_row(notice: Notice) -> Row:
    public = notice.contribution
    zone = getattr(notice, "zone", None)
    shape = shapes.load_shape(zone.geometry) if zone and zone.geometry else None
    since = notice.since or public.published_at
    values = {
        "id": str(public.uid),
        "kind": zone.kind if zone else ZoneKind.ROAD.value,
        "title": public.title,
        "text": public.text,
        **shared.serialize_place(public.territory, public.address, public.lat, public.lon),
        "since": since,
        "until": notice.until,
        "verified_at": public.verified_at,
        "url": shared.build_url("crisis:notice", public.reference),
        "wkt": shapely.to_wkt(shape) if shape else "",
    }
    return Row((notice.pk,), values, (since, notice.until), shape)


def summarize(territory: Territory) -> Summary:
    starts = [notice.since or notice.contribution.created_at for notice in _list_in_force(territory)]
    changed_at = _select_notices(territory).aggregate(at=Max("contribution__transitions__at"))["at"]
    orders = [(each.created_at, each.ended_at, each.verified_at) for each in _select_evacuations(territory)]
    starts += [created_at for created_at, ended_at, _verified_at in orders if ended_at is None]
    changes = [changed_at, *(at for order in orders for at in order)]
    return Summary(len(starts), min(starts, default=None), max(filter(None, changes), default=None))
