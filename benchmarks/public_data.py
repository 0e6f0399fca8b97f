"""Benchmark the set-up's one button for a commune of 5,000 people, against a local server.

The answers are generated in the publishers' formats: a département's 250,000 addresses, 900 flood shapes of 200 points,
40 disasters, 4 schools and 80 places. The streets are Bondy's real extract. The pauses between requests are kept.

python -m benchmarks.public_data
"""

import gzip
import math
import os
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from benchmarks import after_alert, figures, ground

CODE, LAT, LON = "93010", 48.909, 2.485
ADDRESSES, OWN_ADDRESSES, SHAPES, CORNERS = 250_000, 2500, 900, 200
MAX_SECONDS, MAX_MEBIBYTES = 60, 300


def build_addresses() -> bytes:
    def build_line(number: int) -> str:
        code = CODE if number < OWN_ADDRESSES else f"93{100 + number // OWN_ADDRESSES}"
        street, house = divmod(number, 25)
        point = f"{LON + house / 5000:.6f};{LAT + street % 100 / 10_000:.6f}"
        return f"{code}_{street}_{house};{house + 1};;Rue {street};93140;{code};Bondy;{point}\n"

    header = "id;numero;rep;nom_voie;code_postal;code_insee;nom_commune;lon;lat\n"
    return gzip.compress((header + "".join(map(build_line, range(ADDRESSES)))).encode(), 1)


def build_shape(number: int) -> dict[str, Any]:
    lat, lon = LAT + number % 20 / 2000, LON + number // 20 / 3000
    angles = (2 * math.pi * corner / CORNERS for corner in range(CORNERS))
    ring = [(round(lon + math.cos(each) / 3000, 5), round(lat + math.sin(each) / 4000, 5)) for each in angles]
    geometry = {"type": "Polygon", "coordinates": [[*ring, ring[0]]]}
    return {
        "type": "Feature",
        "properties": {"scenario": ("01For", "02Moy", "04Fai")[number % 3]},
        "geometry": geometry,
    }


def build_answers() -> Any:
    from tests.factories import publishers

    return publishers.Answers(
        CODE,
        border=publishers.rectangle(LAT - 0.02, LON - 0.03, LAT + 0.02, LON + 0.03, code=CODE),
        risks=[("11", "Inondation"), ("24", "Transport de marchandises dangereuses")],
        disasters=[publishers.disaster(CODE, "Sécheresse", *[f"01/07/{1982 + each}"] * 2) for each in range(40)],
        services=[publishers.service(CODE, kind, kind, "01 99 00 00 01") for kind in ("mairie", "prefecture")],
        schools=[publishers.school(CODE, f"093000{each}A", f"École {each}", LAT, LON) for each in range(4)],
        floods=[build_shape(each) for each in range(SHAPES)],
        plans=[publishers.rectangle(LAT, LON, LAT + 0.01, LON + 0.01, suptype="pm1", nomsuplitt="PPRi")],
        places=[
            publishers.place(each, LAT + each / 9000, LON, tourism="camp_site", name=f"C{each}") for each in range(80)
        ],
        streets=Path(ground.find_input("rues-bondy-osm/bondy-nord.osm")).read_bytes(),
    )


def watch_memory(samples: list[float]) -> None:
    while True:
        with suppress(OSError, IndexError):  # a parser ended meanwhile
            samples.append(after_alert.measure_memory(os.getpid()))
        time.sleep(0.1)


def main() -> None:
    addresses = build_addresses()
    ground.setup_database("public_data", fresh=True)
    from boucle.foundation.territories.enums import Dataset, LoadStatus
    from boucle.foundation.territories.models import DatasetLoad, Territory
    from boucle.site.setup.datasets import client
    from boucle.site.setup.datasets.actions import queue
    from tests.factories import contributions, publishers, web

    Territory.objects.filter(pk=contributions.commune().pk).update(code=CODE, lat=LAT, lon=LON, is_open=True)
    client.DEFAULT_WAIT_SECONDS = 0  # the local Overpass is always busy at first
    with publishers.serve(build_answers()) as server:
        server.pages[f"{publishers.PATHS['french addresses']}/adresses-93.csv.gz"] = web.Reply(addresses)
        samples: list[float] = []
        threading.Thread(target=watch_memory, args=[samples], daemon=True).start()
        started = time.perf_counter()
        for dataset in Dataset:
            queue.request_load(dataset=dataset)
        while queue.run_next_load():
            pass
        seconds = time.perf_counter() - started
    if failed := list(DatasetLoad.objects.exclude(status=LoadStatus.DONE).values_list("dataset", "message")):
        raise SystemExit(f"Not loaded: {failed}")
    figures.report("ten sources loaded", seconds, "s", at_most=MAX_SECONDS)
    figures.report("peak memory, with the parsers and the local server", max(samples), "MiB", at_most=MAX_MEBIBYTES)


if __name__ == "__main__":
    figures.run(main)
