"""Benchmark importing fiches from CSV and XLSX, against raw inserts of the same rows.

python -m benchmarks.imports [100000]

Each file gets its own process and database, since peak memory never decreases. Times are CPU seconds, so other load
matters little. A further import then runs while residents ask the real server for help.
"""

import asyncio
import csv
import gc
import io
import itertools
import json
import multiprocessing
import os
import resource
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from typing import Any, BinaryIO, NamedTuple

from benchmarks import figures, ground, night, raw, web
from config import cli

FORMATS = ("csv", "xlsx")
PARTS = 10  # the first and last parts of the import are compared
MIN_FINAL_RATE = 0.7  # relative to the first part
MAX_MEMORY_MIB = 64.0  # growth allowed after the first part
REPEATS = 20
MIN_RATIO = 1 / 60  # of the raw insert rate: each row is also parsed, validated, routed and notified
TARGET_RATE = 1000  # rows a second, reading included
MAX_READ_SECONDS = 60.0  # for 100,000 rows
MAX_FORM_SECONDS = 1
FORMS, FORM_PAUSE_SECONDS = 60, 0.3
HEADER = [
    "Nom",
    "Description",
    "Catégorie",
    "Adresse",
    "Code postal",
    "Commune",
    "Téléphone",
    "Horaires",
]
COMMUNES = (("69500", "Bron"), ("69100", "Villeurbanne"), ("69200", "Vénissieux"), ("69800", "Saint-Priest"))


class Measurement(NamedTuple):
    read: float  # seconds until every row is staged
    parts: list[float]  # seconds of each part of the import
    memory: float  # MiB added after the first part
    baseline: float  # seconds per batch with raw inserts
    batch: int
    slowest_form: float  # seconds


def main() -> None:
    number = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
    for file_format in FORMATS:
        measured = _measure_in_subprocess(file_format, number)
        first, last = number / PARTS / measured.parts[0], number / PARTS / measured.parts[-1]
        stored, raw_rate = number / sum(measured.parts), measured.batch / measured.baseline
        overall = number / (measured.read + sum(measured.parts))
        figures.report(f"{number:,} {file_format} rows", overall, "/s", at_least=TARGET_RATE)
        figures.report("reading", measured.read, "s", at_most=MAX_READ_SECONDS * max(number, 10_000) / 100_000)
        figures.report("storing", stored, "/s", baseline=raw_rate, at_least=MIN_RATIO, relative=True)
        figures.report(
            "last tenth, against the first", last, "/s", baseline=first, at_least=MIN_FINAL_RATE, relative=True
        )
        figures.report("memory growth", measured.memory, "MiB", at_most=MAX_MEMORY_MIB)
        figures.report("slowest form sent meanwhile", measured.slowest_form, "s", at_most=MAX_FORM_SECONDS)


def _measure_in_subprocess(file_format: str, number: int) -> Measurement:
    command = [sys.executable, "-m", "benchmarks.imports", str(number), file_format]
    done = subprocess.run(command, env=os.environ, check=True, stdout=subprocess.PIPE, text=True)
    return Measurement(*json.loads(done.stdout.splitlines()[-1]))


def measure(file_format: str, number: int) -> Measurement:
    ground.setup_database(f"imports-{file_format}", fresh=True)
    from boucle.commons.opendata.actions import batches

    gc.freeze()  # as `boucle import` and the worker do
    gc.set_threshold(cli.GC_THRESHOLD)
    territory = _seed_territory()
    path = ground.DATA_DIR / f"imports-{file_format}" / f"list.{file_format}"
    path.write_bytes(_build_file(file_format, number))
    before = time.process_time()
    with path.open("rb") as file:
        run = _start_import(file, territory)
    read = time.process_time() - before
    parts, started, done, held = [], time.process_time(), 0, 0.0
    while taken := batches.process_batch(run_id=run.pk):
        done += taken
        if done >= number / PARTS * (len(parts) + 1):
            parts.append(time.process_time() - started)
            held = held or _get_peak_memory_mib()
            started = time.process_time()
    grown = _get_peak_memory_mib() - held
    return Measurement(read, parts, grown, _measure_raw_insert(territory), batches.BATCH_SIZE, _time_forms(territory))


def _time_forms(territory: Any) -> float:
    """Return the seconds of the slowest request for help, while this process imports as `boucle import` does."""
    from boucle.commons.opendata.actions import batches
    from boucle.foundation.territories import actions
    from boucle.foundation.territories.models import Territory

    town = actions.open_territory(territory=Territory.objects.get(slug="bron"))
    run = _start_import(io.BytesIO(_build_file("csv", 50_000, first=10**8)), territory, "meanwhile")
    os.environ["BOUCLE_BEHIND_PROXY"] = "1"
    with web.run_site() as port, ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as residents:
        residents.submit(_send_forms, port, town.slug, range(1)).result()  # warms the server up
        slowest = residents.submit(_send_forms, port, town.slug, range(1, FORMS + 1))
        while not slowest.done():
            if not batches.process_batch(run_id=run.pk):
                raise SystemExit("The import ended before the forms.")
        return slowest.result()


def _send_forms(port: int, slug: str, turns: range) -> float:
    town = night.Night(port, slug, 0, 0, [], (0, 0), False, ["3 rue Haute"], [], [], "")

    async def send(turn: int) -> None:
        await asyncio.sleep(turn * FORM_PAUSE_SECONDS)
        await town.send_form(turn * len(night.FORM_PATHS) + night.FORM_PATHS.index(night.REQUEST))

    async def send_all() -> None:
        await asyncio.gather(*map(send, turns))

    asyncio.run(send_all())
    if town.errors:
        raise SystemExit(f"Forms were refused: {dict(town.errors)}")
    return max(town.seconds["form"] + town.seconds["emergency"])


def _measure_raw_insert(territory: Any) -> float:
    """Return the seconds that the driver alone takes to insert one batch."""
    from boucle.commons.opendata.actions import batches
    from boucle.foundation.lifecycle.models import Contribution

    run = _start_import(io.BytesIO(_build_file("csv", batches.BATCH_SIZE, first=10**7)), territory, "raw")
    with raw.capture_inserts() as statements:
        batches.process_batch(run_id=run.pk)
        Contribution.objects.filter(source="raw").update(source_key="")  # copies would otherwise be duplicates
    before = time.process_time()
    raw.replay_inserts(statements, REPEATS, 1)
    return (time.process_time() - before) / REPEATS


def _start_import(file: BinaryIO, territory: Any, name: str = "list") -> Any:

    from boucle.commons.opendata.actions import batches, runs

    run = runs.create_run(file=file, name=name, territory=territory, situation=None, kind="initiative")
    batches.start_import(run=run)
    return run


def _build_file(file_format: str, number: int, first: int = 0) -> bytes:
    rows = itertools.chain([HEADER], _generate_rows(first, number))
    if file_format == "xlsx":
        from tests.foundation.files.workbooks import write_xlsx

        return write_xlsx({"Fiches": list(rows)})
    text = io.StringIO()
    csv.writer(text, delimiter=";").writerows(rows)
    return text.getvalue().encode()


def _generate_rows(first: int, number: int) -> Iterator[Sequence[str]]:
    for index in range(first, first + number):
        postal_code, commune = COMMUNES[index % len(COMMUNES)]
        title, organisation = (
            ground.TITLES[index % len(ground.TITLES)],
            ground.ORGANISATIONS[index % len(ground.ORGANISATIONS)],
        )
        yield (
            f"{title} {index}", f"{ground.PHRASES[index % len(ground.PHRASES)]} {organisation}.", title,
            f"{1 + index % 90} rue Haute", postal_code, commune, f"04 72 {index % 100:02} 00 00",
            "lundi au vendredi 9h-12h",
        )  # fmt: skip


def _seed_territory() -> Any:
    from boucle.foundation.situations import actions as situations_actions
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories import data
    from boucle.foundation.territories.models import Territory

    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["69"]))
    return territories_actions.open_territory(territory=Territory.objects.get(code="FR-69"))


def _get_peak_memory_mib() -> float:
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


if __name__ == "__main__":
    if len(sys.argv) > 2:
        print(json.dumps(measure(sys.argv[2], int(sys.argv[1]))))
    else:
        figures.run(main)
