"""Benchmark the basemap: rendering a département from an OSM extract, and serving its tiles.

python -m benchmarks.streets [houses]
"""

import base64
import random
import resource
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from benchmarks import figures, ground, web

MAX_SECONDS, MAX_MEMORY_MIB = 600, 1024
MIN_RATIO = 1 / 3
HOUSES_PER_TOWN = 500  # along 25 streets
SOUTH, WEST, SIDE = 45.5, 4.3, 0.9  # degrees: about 100 km by 70
DEGREES_PER_METRE = 1 / 111_200
Points = list[tuple[float, float]]


def main() -> None:
    houses = int(sys.argv[1]) if sys.argv[1:] else 1_000_000
    ground.setup_database("streets")
    extract = ground.DATA_DIR / f"streets-{houses}.osm.pbf"
    if not extract.exists():
        _write_extract(extract, houses)
    started = time.perf_counter()
    subprocess.run([sys.executable, "-m", "config.cli", "basemap", "load", str(extract)], check=True, stdout=sys.stderr)
    seconds = time.perf_counter() - started
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    mebibytes = used.ru_maxrss / 1024
    figures.report(f"basemap of {houses:,} houses", seconds, "s", at_most=MAX_SECONDS)
    figures.report("memory", mebibytes, "MiB", at_most=MAX_MEMORY_MIB)
    _measure_tiles()


def _measure_tiles() -> None:
    import sqlite3

    from boucle.foundation.territories.basemap import tilefile
    from boucle.foundation.territories.basemap.tile_source import get_tile_config

    url_template = str(get_tile_config()["tiles"])
    with sqlite3.connect(tilefile.get_path()) as file:
        chosen = "SELECT zoom, column, row FROM tile ORDER BY (column * 7919 + row * 104729) % 10007 LIMIT 400"
        urls = [url_template.format(z=z, x=x, y=y) for z, x, y in file.execute(chosen)]
    gzip = {"Accept-Encoding": "gzip"}
    canned = {}
    with web.run_server("config.wsgi:application", web.PORT + 2) as port:
        for each in urls:
            connection = web.Connection(port)
            connection.send_request(web.build_request(each, **gzip))
            while not connection.poll_response():
                pass
            head, _, body = connection.buffer.partition(b"\r\n\r\n")
            pairs = [line.decode().split(": ", 1) for line in head.split(b"\r\n")[1:]]
            canned[each] = ("", base64.b64encode(body).decode(), pairs)
            connection.socket.close()
    with web.run_both_servers({"answers": canned}) as ports:
        web.compare_servers("tile", ports, [web.build_request(each, **gzip) for each in canned], MIN_RATIO)


def _write_extract(path: Path, houses: int) -> None:
    """Write a deterministic extract: towns of 25 streets, each with houses, a river and a wood."""
    import osmium
    from osmium.osm.mutable import Node, Way

    rng = random.Random(ground.SEED)
    new = path.with_name(f"new-{path.name}")
    new.unlink(missing_ok=True)
    towns = [(rng.random() * SIDE, rng.random() * SIDE * 1.4) for _ in range(max(1, houses // HOUSES_PER_TOWN))]
    with osmium.SimpleWriter(str(new)) as writer:
        for is_way in (False, True):  # nodes come first in an extract
            node = way = 0
            for number, (north, east) in enumerate(towns):
                for points, tags in _generate_town_ways(number):
                    ids = list(range(node + 1, node + 1 + len(points)))
                    node += len(points)
                    way += 1
                    if is_way:
                        is_closed = not {"highway", "waterway"} & tags.keys()
                        writer.add_way(Way(id=way, nodes=[*ids, *ids[: int(is_closed)]], tags=tags))
                        continue
                    for id_, (x, y) in zip(ids, points, strict=True):
                        place = (WEST + east + x * DEGREES_PER_METRE * 1.43, SOUTH + north + y * DEGREES_PER_METRE)
                        writer.add_node(Node(id=id_, location=place))
    new.replace(path)


def _generate_town_ways(number: int) -> Iterator[tuple[Points, dict[str, str]]]:
    rng = random.Random(number)
    for street in range(25):
        y = street % 13 * 45.0
        line = [(x * 60.0, y + rng.random() * 8) for x in range(12)]
        points = line if street < 13 else [(b, a) for a, b in line]
        kind = "secondary" if street in (6, 19) else "residential"
        yield points, {"highway": kind, "name": f"Rue {rng.choice(ground.ORGANISATIONS)} {rng.randrange(40)}"}
    for house in range(HOUSES_PER_TOWN):
        x, y = house % 40 * 17.0, house // 40 * 45.0 + 15
        width, depth = 8 + rng.random() * 5, 8 + rng.random() * 9
        corner = [(x, y), (x + width, y + 1), (x + width, y + depth), (x + 4, y + depth), (x + 4, y + 6), (x, y + 6)]
        yield corner, {"building": "yes"}
    yield [(x * 90.0 - 500, 700 + rng.random() * 60) for x in range(20)], {"waterway": "river", "name": "La Rivière"}
    yield [(rng.random() * 900, 800 + x * 40.0) for x in range(12)], {"landuse": "forest"}


if __name__ == "__main__":
    figures.run(main)
