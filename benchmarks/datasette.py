"""Compare list pages and the full CSV export with Datasette on the same database.

python -m benchmarks.datasette [number of fiches]

Datasette is installed in its own virtual environment. Boucle's page cache is off.
"""

import contextlib
import os
import random
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator

from benchmarks import figures, ground, lists, profiles, web

CSV_URL = "/t/france/list/?format=csv"
REPEATS = 3
MAX_FIRST_BYTE_MS = 100


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    rng = random.Random(4)
    ours, theirs = lists.build_theme_urls(rng), _list_datasette_pages(rng)
    with (
        web.run_server("config.wsgi:application", web.PORT, **web.NO_PAGE_CACHE) as boucle,
        _serve_datasette(web.PORT + 1) as datasette,
    ):
        pages = [url.replace("format=json&", "") for url in ours]
        _compare_lists("HTML", (boucle, datasette), pages, theirs)
        as_json = [url.replace("?", ".json?", 1) for url in theirs]
        _compare_lists("JSON", (boucle, datasette), ours, as_json)
        _compare_csv(
            f"http://127.0.0.1:{boucle}{CSV_URL}",
            f"http://127.0.0.1:{datasette}/boucle/everything.csv?_stream=on",
        )


def _compare_lists(name: str, ports: tuple[int, int], ours: list[str], theirs: list[str]) -> None:
    all_requests = [[web.build_request(url) for url in urls] for urls in (ours, theirs)]
    is_fast = True
    for connections in (1, 16):
        for port, requests in zip(ports, all_requests, strict=True):
            web.run_load(port, requests[-500:], connections, web.SECONDS * 2)  # warm up imports and map backgrounds
        boucle, datasette = (
            web.run_load(port, requests, connections) for port, requests in zip(ports, all_requests, strict=True)
        )
        is_fast &= web.report_rates(f"{name} list", connections, boucle, datasette, 1)
    if not is_fast:
        profiles.profile_requests(f"a list as {name}", all_requests[0][:100])


def _list_datasette_pages(rng: random.Random) -> list[str]:
    """Return URLs for the same themes, twenty rows a page, newest first."""
    from boucle.foundation.situations.models import Theme

    themes = Theme.objects.filter(parent=None).values_list("pk", flat=True)
    options = "_size=20&_sort_desc=verified_at"
    found = [f"/boucle/fiches?{options}&theme_id__exact={theme}&n={n}" for theme in themes for n in range(300)]
    return lists.sample_urls(rng, found)


def _compare_csv(ours: str, theirs: str) -> None:
    """Compare the best run of each, since other load on the machine only adds time."""
    times = [(_download(ours), _download(theirs)) for _ in range(REPEATS)]
    boucle, first = min(boucle for boucle, _ in times)
    datasette, _ = min(datasette for _, datasette in times)
    figures.report("first byte of the CSV", first * 1000, "ms", at_most=MAX_FIRST_BYTE_MS)
    if not figures.report("whole CSV", boucle, "s", baseline=datasette, at_most=1, relative=True):
        profiles.profile_calls("the CSV", [lambda: profiles.serve(web.build_request(CSV_URL))])


def _download(url: str) -> tuple[float, float]:
    """Return the seconds to the last byte and to the first."""
    started = time.perf_counter()
    with urllib.request.urlopen(url, timeout=600) as response:
        response.read(1)
        first = time.perf_counter() - started
        while response.read(1 << 20):
            pass
    return time.perf_counter() - started, first


@contextlib.contextmanager
def _serve_datasette(port: int) -> Iterator[int]:
    """Serve a view with a fiche's columns, and a table copy for the CSV: Datasette re-evaluates a view every
    hundred rows."""
    folder = ground.DATA_DIR / "datasette"
    program = folder / "bin/datasette"
    if not program.exists():
        subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        subprocess.run([folder / "bin/pip", "install", "--quiet", "datasette"], check=True)
    _drop_view()
    _create_view()
    limits = ["--setting", "max_csv_mb", "0", "--setting", "sql_time_limit_ms", "60000"]
    command = [program, "serve", web.get_database_path(), "--port", str(port), *limits]
    process = subprocess.Popen(command, env=os.environ, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        web.wait_for_port(port)
        yield port
    finally:
        process.terminate()
        process.wait(timeout=30)
        _drop_view()  # other benchmarks share the database


def _drop_view() -> None:
    from django.db import connection

    with connection.cursor() as cursor:
        cursor.execute("DROP VIEW IF EXISTS fiches")
        cursor.execute("DROP TABLE IF EXISTS everything")


def _create_view() -> None:
    from django.db import connection

    from benchmarks import export

    columns = export.COLUMNS.replace("t.name", "t.name AS town").replace("h.slug", "h.slug AS theme, c.theme_id")
    with connection.cursor() as cursor:
        cursor.execute(
            f"CREATE VIEW fiches AS SELECT {columns} {export.SQL.partition(export.COLUMNS)[2].split(' ORDER')[0]}"
        )
        cursor.execute("CREATE TABLE everything AS SELECT * FROM fiches")


if __name__ == "__main__":
    figures.run(main)
