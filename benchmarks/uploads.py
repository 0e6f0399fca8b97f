"""Measure how much memory costly uploads add to a web process, and how long a photo takes. Needs Linux.

python -m benchmarks.uploads
"""

import ctypes
import gc
import io
import json
import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from PIL import Image

from benchmarks import figures, ground
from tests.factories import documents, uploads

MAX_GROWTH_MIB = 150


def main() -> None:
    ground.setup_with_territories("uploads")
    from django.core.files.uploadedfile import SimpleUploadedFile
    from django.test import Client
    from django.test.client import encode_multipart

    from benchmarks.room import create_room
    from boucle.foundation.accounts.models import Scope

    room, client, worst = create_room(), Client(), (0, "")
    Scope.objects.update(can_edit=True)
    client.force_login(room.situation.activated_by)
    for url, field, name, content in _iter_cases(room):
        client.get(url)
        data = {"name": "Crue", "hazard": "flood", "kind": "initiative", "situation": room.situation.pk}
        body = encode_multipart("limit", {**data, "text": "Pont inondé", field: SimpleUploadedFile(name, content)})
        gc.collect()
        ctypes.CDLL(None).malloc_trim(0)  # freed memory would hide the growth
        Path("/proc/self/clear_refs").write_text("5")  # resets the peak
        before = _read_peak_mib()
        response = client.generic("POST", url, body, "multipart/form-data; boundary=limit")
        if response.status_code == 302:
            response = client.get(response["Location"])
        if response.status_code not in (200, 422):
            raise SystemExit(f"{name} did not reach its parser.")
        worst = max(worst, (_read_peak_mib() - before, name))
    figures.report(f"memory added by the costliest file, {worst[1]}", worst[0], "MiB", at_most=MAX_GROWTH_MIB)
    _time_photos()


def _iter_cases(room: Any) -> Iterator[tuple[str, str, str, bytes]]:
    from django.urls import reverse

    from tests.factories import plans

    place = room.situation.territory
    base, report = f"/t/{place.slug}", reverse("crisis:report_signal", args=[place.slug])
    plan = plans.plan(place, is_open=False, user=room.situation.activated_by)
    feature = {"properties": {"nom": "Salle"}, "geometry": {"type": "LineString", "coordinates": [[4.8, 45.7]] * 500}}
    yield report, "photo", "7000x7000.png", uploads.image("1", (7000, 7000), "PNG")
    yield report, "photo", "50-megapixels.jpg", _build_photo(8192, 6144)
    yield f"{base}/library/import/", "file", "many-tags.docx", uploads.many_tags()
    yield f"{base}/library/references/", "file", "nested.json", b"[" * 2_000_000
    yield f"{base}/plans/import/", "file", "long-text.docx", documents.docx(documents.paragraph("ab " * 5000) * 2800)
    padded = bytes(29_000_000).join([b"PK\x03\x04", documents.docx(documents.paragraph("Plan"))])
    yield f"{base}/plans/import/", "file", "heavy.docx", padded
    yield f"/plans/{plan.slug}/map/", "file", "nested.geojson", uploads.nested_geojson()
    yield f"{base}/import/", "file", "nested.kml", uploads.nested_kml()
    yield f"{base}/import/", "file", "lines.geojson", json.dumps({"features": [feature] * 1000}).encode()
    yield f"{base}/import/", "file", "long-cells.zip", uploads.zipped_list(900, 100_000)
    yield f"{base}/import/", "file", "wide-cells.zip", uploads.zipped_list(1000, 20_000)
    yield f"{base}/sources/file/", "file", "many-rows.zip", uploads.zipped_list(5_000_000, 1)
    yield f"/room/{room.pk}/log/file/", "file", "zeros.csv", bytes(40_000_000)


def _build_photo(width: int, height: int) -> bytes:
    buffer = io.BytesIO()
    Image.effect_noise((width // 4, height // 4), 25).resize((width, height)).convert("RGB").save(
        buffer, "JPEG", quality=92
    )
    return buffer.getvalue()


def _read_peak_mib() -> int:
    return int(re.findall(r"VmHWM:\s+(\d+)", Path("/proc/self/status").read_text())[0]) // 1024


def _time_photos() -> None:
    from boucle.foundation.core import images

    for label, photo, threads in (("tiny", _build_photo(8, 8), 1), ("12-megapixel", _build_photo(4000, 3000), 4)):
        started = time.perf_counter()
        with ThreadPoolExecutor(threads) as pool:
            list(pool.map(images.reencode, [photo] * 8))
        figures.report(f"a {label} photo, {threads} at a time", (time.perf_counter() - started) / 8 * 1000, "ms")


if __name__ == "__main__":
    figures.run(main)
