"""Compare pages of OGC API - Features with pygeoapi on the same rows.

python -m benchmarks.ogc [number of fiches]

pygeoapi is installed in its own virtual environment, and reads a GeoPackage made from Boucle's export. That needs
Debian's gdal-bin and libsqlite3-mod-spatialite. Both run on granian. Every URL is distinct, so no cache answers.
"""

import contextlib
import json
import os
import random
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from pathlib import Path

from benchmarks import figures, ground, web

MIN_SPEEDUP = 3
ITEMS = ("/ogc/collections/france.initiatives/items", "/collections/initiatives/items")
URLS_PER_CASE = 3000


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    rng = random.Random(31)
    cases = {  # the query, given a number that makes it distinct
        "the whole country": lambda number: f"limit=100&bbox=-{20 + number / 1e4},30,20,60",
        "a town's box": lambda number: f"limit=100&bbox={_draw_box(rng)}",
    }
    with (
        web.run_server("config.wsgi:application", web.PORT, **web.NO_PAGE_CACHE) as boucle,
        _serve_pygeoapi(boucle) as peer,
    ):
        for name, build in cases.items():
            for connections in (1, 16):
                queries = [build(number + connections * URLS_PER_CASE) for number in range(URLS_PER_CASE)]
                ours, theirs = (
                    _measure(*each, queries, connections) for each in zip((boucle, peer), ITEMS, strict=True)
                )
                web.report_rates(name, connections, ours, theirs, MIN_SPEEDUP)


def _draw_box(rng: random.Random) -> str:
    lon, lat = rng.uniform(0, 6), rng.uniform(44, 49)
    return f"{lon:.4f},{lat:.4f},{lon + 0.2:.4f},{lat + 0.15:.4f}"


def _measure(port: int, path: str, queries: list[str], connections: int) -> web.LoadResult:
    requests = [web.build_request(f"{path}?f=json&{query}") for query in queries]
    web.run_load(port, requests[-20:], 1, web.SECONDS / 4)  # warm up imports
    return web.run_load(port, requests, connections)


@contextlib.contextmanager
def _serve_pygeoapi(boucle_port: int) -> Iterator[int]:
    folder, port = ground.DATA_DIR / "pygeoapi", boucle_port + 1
    if not (folder / "bin/pygeoapi").exists():
        subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        subprocess.run([folder / "bin/pip", "install", "--quiet", "pygeoapi", "granian"], check=True)
    export, package = folder / "initiatives.geojson", folder / "initiatives.gpkg"
    urllib.request.urlretrieve(f"http://127.0.0.1:{boucle_port}/t/france/data/initiatives.geojson", export)
    package.unlink(missing_ok=True)
    subprocess.run(["ogr2ogr", "-nln", "initiatives", "-mapFieldType", "All=String", package, export], check=True)
    config, api = folder / "config.yml", folder / "openapi.yml"
    config.write_text(json.dumps(_build_config(package, port)))
    subprocess.run([folder / "bin/pygeoapi", "openapi", "generate", config, "--output-file", api], check=True)
    # With several threads, some of its GeoPackage requests fail.
    command = [folder / "bin/granian", "--interface", "wsgi", "--blocking-threads", "1", "--port", str(port)]
    environment = {**os.environ, "PYGEOAPI_CONFIG": str(config), "PYGEOAPI_OPENAPI": str(api)}
    process = subprocess.Popen([*command, "pygeoapi.flask_app:APP"], env=environment, stdout=subprocess.DEVNULL)
    try:
        web.wait_for_port(port)
        yield port
    finally:
        process.terminate()
        process.wait(timeout=30)


def _build_config(package: Path, port: int) -> dict[str, object]:
    url = f"http://127.0.0.1:{port}"
    texts = {"title": "Initiatives", "description": "Initiatives", "keywords": ["crisis"]}
    provider = {"type": "feature", "name": "SQLiteGPKG", "data": str(package), "id_field": "id", "table": "initiatives"}
    extents = {"spatial": {"bbox": [-180, -90, 180, 90]}}
    return {
        "server": {
            "bind": {"host": "127.0.0.1", "port": port},
            "url": url,
            "encoding": "utf-8",
            "language": "en",
            "limits": {"default_items": 100, "max_items": 1000},
            # Its default location of the OGC schemas is on the Internet.
            "ogc_schemas_location": url,
        },
        "logging": {"level": "ERROR"},
        "metadata": {
            "identification": {**texts, "url": url, "terms_of_service": url},
            "license": {"name": "Licence Ouverte 2.0", "url": url},
            "provider": {"name": "Benchmark", "url": url},
            "contact": {"name": "Benchmark", "email": "benchmark@example.org"},
        },
        "resources": {"initiatives": {"type": "collection", **texts, "extents": extents, "providers": [provider]}},
    }


if __name__ == "__main__":
    figures.run(main)
