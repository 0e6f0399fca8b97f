"""Benchmark generated hazard layers of 300,000 points, given to the zone form and to the public data page.

python -m benchmarks.layers
"""

import ctypes
import gc
import io
import threading
import time
from collections.abc import Iterator
from typing import Any

import shapely

from benchmarks import figures, ground, public_data
from tests.factories import layers

POINTS = 300_000
MAX_SECONDS, MAX_MEBIBYTES = 30, 500
ROW = {"ALEA": "fort"}


def iter_files() -> Iterator[tuple[str, bytes]]:
    yield "one shape, GeoJSON", layers.geojson([([layers.shore(POINTS)], ROW)])
    yield "one shape, Shapefile", layers.zipped([([layers.shore(POINTS)], ROW)])
    centres = [(layers.X + 45 * column, layers.Y + 45 * row) for column in range(-30, 30) for row in range(-25, 25)]
    yield "3,000 shapes, Shapefile", layers.zipped([([layers.shore(100, x, y, 12)], ROW) for x, y in centres])


def main() -> None:
    ground.setup_database("layers", fresh=True)
    from django.core.files.uploadedfile import SimpleUploadedFile
    from django.test import Client
    from django.urls import reverse

    from boucle.before.town.models import Finding, HazardZone
    from boucle.foundation.files.engine.layers import iter_areas
    from boucle.foundation.server.actions import bootstrap
    from boucle.site.setup.datasets.actions import queue
    from tests.factories import contributions

    town = contributions.commune("Bron")
    client = Client()
    client.force_login(bootstrap.configure_site(territory=town, email="mairie@example.org"))
    entrances: dict[str, tuple[str, dict[str, str], Any]] = {
        "zone form": (reverse("town:zones", args=[town.slug]), {"name": "Crue", "hazard": "flood"}, HazardZone),
        "public data": ("/setup/map-data/", {"upload": "floods"}, Finding),
    }
    samples: list[float] = []
    threading.Thread(target=public_data.watch_memory, args=[samples], daemon=True).start()
    for label, content in iter_files():
        for entrance, (url, data, model) in entrances.items():
            gc.collect()
            ctypes.CDLL(None).malloc_trim(0)  # what building and checking the files took
            samples.clear()
            started = time.perf_counter()
            client.post(url, {**data, "file": SimpleUploadedFile("layer", content)}, follow=True)
            queue.run_next_load()
            figures.report(f"{label}, {entrance}", time.perf_counter() - started, "s", at_most=MAX_SECONDS)
            figures.report("its peak memory, with the parsers", max(samples), "MiB", at_most=MAX_MEBIBYTES)
            zone = shapely.geometry.shape(model.objects.get().geometry)
            shapely.prepare(zone)
            if not all(zone.covers(each.shape) for each in iter_areas(io.BytesIO(content))):
                raise SystemExit("The zone does not cover the layer.")
            model.objects.all().delete()


if __name__ == "__main__":
    figures.run(main)
