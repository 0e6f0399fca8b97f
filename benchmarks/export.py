"""Benchmark full CSV and GeoJSON exports against `csv.writer` and orjson over a raw cursor.

python -m benchmarks.export [100000]
"""

import csv
import importlib
import io
import json
import os
import resource
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

import orjson
from django.conf import settings

from benchmarks import figures, ground

MAX_RATIO = 3.0
MAX_FIRST_BYTE_MS = 100.0
MAX_MEMORY_MIB = 64.0
REPEATS = 3
COLUMNS = (
    "c.uid, c.reference, c.kind, c.title, c.text, h.slug, t.code, t.name, c.address, c.lat, c.lon, c.state,"
    " c.published_at, c.verified_at, c.review_on, c.licence, c.source, c.nature, c.language, k.variety, k.side,"
    " k.audiences, k.starts_on, k.ends_on, k.hours, k.access, k.organisation, k.public_phone, k.public_email,"
    " k.public_url, k.is_full"
)
SQL = (
    f"SELECT {COLUMNS} FROM lifecycle_contribution c JOIN initiatives_initiative k ON k.contribution_id = c.id"
    " JOIN territories_territory t ON t.id = c.territory_id LEFT JOIN situations_theme h ON h.id = c.theme_id"
    " WHERE c.state = 'published' ORDER BY c.verified_at DESC, c.id DESC"
)
CHUNK_BYTES = 64 * 1024


def main() -> None:
    number = sys.argv[1] if len(sys.argv) > 1 else "100000"
    ground.setup_with_fiches(int(number))
    for name in EXPORTERS:
        baseline, ours = (_measure_in_subprocess(number, name, is_bare=is_bare) for is_bare in (True, False))
        figures.report(f"whole {name}", ours.seconds, "s", baseline=baseline.seconds, at_most=MAX_RATIO, relative=True)
        figures.report("its first byte", ours.first * 1000, "ms", at_most=MAX_FIRST_BYTE_MS)
        figures.report("its added memory", ours.memory, "MiB", at_most=MAX_MEMORY_MIB)


class Measurement(NamedTuple):
    seconds: float  # to the last byte
    first: float  # seconds to the first byte
    size: int  # bytes
    memory: float  # growth of the process, in MiB


def _measure_in_subprocess(number: str, name: str, *, is_bare: bool) -> Measurement:
    """Peak memory never decreases, so each exporter needs its own process."""
    command = [sys.executable, "-m", "benchmarks.export", number, name, "bare" if is_bare else "boucle"]
    process = subprocess.run(command, env=os.environ, check=True, stdout=subprocess.PIPE, text=True)
    return Measurement(*json.loads(process.stdout.splitlines()[-1]))


def _measure_export(number: str, name: str, implementation: str) -> Measurement:
    ground.setup_with_fiches(int(number))
    baseline, ours = EXPORTERS[name]
    stream = baseline if implementation == "bare" else ours
    importlib.import_module(settings.ROOT_URLCONF)  # a running server has already imported its views
    next(iter(stream()))  # warm up
    before = _get_peak_memory_mib()
    seconds, first, size = min(_consume_stream(stream) for _ in range(REPEATS))
    return Measurement(seconds, first, size, _get_peak_memory_mib() - before)


def _consume_stream(stream: Callable[[], Iterable[bytes]]) -> tuple[float, float, int]:
    """Return the seconds to the last byte, the seconds to the first, and the size in bytes."""
    started = time.perf_counter()
    first, size = 0.0, 0
    for chunk in stream():
        first = first or time.perf_counter() - started
        size += len(chunk)
    return time.perf_counter() - started, first, size


def _get_peak_memory_mib() -> float:
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


def _build_filter() -> Any:
    from django.http import QueryDict

    from boucle.commons.search.lists import parser
    from boucle.foundation.territories.models import Territory

    return parser.parse_filter(QueryDict(), Territory.objects.get(code="FR"))[0]


def _stream_boucle_csv() -> Iterator[bytes]:
    from boucle.commons.opendata.exports import csv_file
    from boucle.commons.opendata.queries.records import iter_records

    return csv_file.stream(iter_records(_build_filter()))


def _stream_boucle_geojson() -> Iterator[bytes]:
    from boucle.commons.opendata.exports import geojson
    from boucle.commons.opendata.queries.records import iter_records

    return geojson.stream(iter_records(_build_filter()))


def _iter_raw_rows() -> Iterator[Any]:
    from django.db import connection

    with connection.cursor() as raw:
        raw.execute(SQL)
        while rows := raw.fetchmany(2000):
            yield from rows


def _stream_baseline_csv() -> Iterator[bytes]:
    buffer = io.StringIO()
    writer = csv.writer(buffer)
    for row in _iter_raw_rows():
        writer.writerow(row)
        if buffer.tell() > CHUNK_BYTES:
            yield buffer.getvalue().encode()
            buffer.seek(0)
            buffer.truncate()
    yield buffer.getvalue().encode()


def _stream_baseline_geojson() -> Iterator[bytes]:
    names = [name.strip().partition(".")[2] for name in COLUMNS.split(",")]
    batch: list[Any] = []
    for row in _iter_raw_rows():
        properties = dict(zip(names, row, strict=True))
        point = {"type": "Point", "coordinates": [properties["lon"], properties["lat"]]}
        batch.append({"type": "Feature", "geometry": point, "properties": properties})
        if len(batch) == 100:
            yield orjson.dumps(batch, default=str)
            batch = []
    yield orjson.dumps(batch, default=str)


EXPORTERS = {
    "CSV": (_stream_baseline_csv, _stream_boucle_csv),
    "GeoJSON": (_stream_baseline_geojson, _stream_boucle_geojson),
}

if __name__ == "__main__":
    if len(sys.argv) == 4:
        print(json.dumps(_measure_export(*sys.argv[1:])))
    else:
        figures.run(main)
