"""GeoJSON export (RFC 7946); a record without a point gets a null geometry."""

from collections.abc import Iterable, Iterator
from typing import Any

import orjson
from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries.records import Record
from boucle.foundation.core.languages import get_country, name_licence

FEATURES_PER_CHUNK = 100  # about 64 kB
ORJSON_OPTIONS = orjson.OPT_UTC_Z | orjson.OPT_OMIT_MICROSECONDS


def stream(records: Iterable[Record]) -> Iterator[bytes]:
    head = {"type": "FeatureCollection", "licence": get_country().licence.url, "attribution": get_attribution()}
    yield orjson.dumps(head)[:-1] + b',"features":['
    separator = b""
    batch: list[dict[str, Any]] = []
    for record in records:
        batch.append(_build_feature(record))
        if len(batch) == FEATURES_PER_CHUNK:
            yield separator + orjson.dumps(batch, option=ORJSON_OPTIONS)[1:-1]
            separator = b","
            batch = []
    yield (separator + orjson.dumps(batch, option=ORJSON_OPTIONS)[1:-1] if batch else b"") + b"]}\n"


def get_attribution() -> str:
    return name_licence(_("Listings published with Boucle, %(licence)s unless a listing says otherwise"))


def _build_feature(record: Record) -> dict[str, Any]:
    properties = columns.serialize_record(record)
    identifier = properties.pop("id")
    lat, lon = properties.pop("lat"), properties.pop("lon")
    geometry = {"type": "Point", "coordinates": [lon, lat]} if lat is not None else None
    return {"type": "Feature", "id": identifier, "geometry": geometry, "properties": properties}
