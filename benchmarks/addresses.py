"""Benchmark loading a million addresses and geocoding user input.

python -m benchmarks.addresses [n]

The search baseline is a primary-key lookup of one street, run by the driver on the same database.
"""

import statistics
import sys
import time
from collections import defaultdict
from typing import Any

from benchmarks import figures, ground

SEED = 2027  # held out: other seeds were used while developing the search
MAX_LOAD_SECONDS, MAX_BYTES_PER_ADDRESS = 60, 200  # load time is per million addresses
MIN_PERCENT, MAX_SEARCH_MS = 95, 5


def main() -> None:
    size = int(sys.argv[1]) if sys.argv[1:] else 1_000_000
    ground.setup_with_territories("addresses")
    from benchmarks import addresses_cases

    national = ground.DATA_DIR / f"adresses-{size}.csv.gz"
    public = addresses_cases.write_address_file(national, size=size)
    _measure_load([national, addresses_cases.BONDY, addresses_cases.BRUSSELS], size)
    _measure_search(public + addresses_cases.generate_queries(SEED, 1000))


def _measure_load(paths: list[Any], size: int) -> None:
    from boucle.foundation.territories.addresses import actions as addresses_actions

    bytes_before = _measure_stored_bytes()
    started = time.perf_counter()
    report = addresses_actions.load_addresses(paths=paths)
    seconds = time.perf_counter() - started
    figures.report(
        f"loading {report.addresses:,} addresses", seconds, "s", at_most=MAX_LOAD_SECONDS * max(1, size / 1e6)
    )
    added_bytes = _measure_stored_bytes() - bytes_before
    figures.report("size of each", added_bytes / report.addresses, "B", at_most=MAX_BYTES_PER_ADDRESS)


def _measure_stored_bytes() -> int:
    """Measure the streets' tables on PostgreSQL, and all used pages on SQLite, whose `dbstat` is optional."""
    from django.db import connection

    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(
                "SELECT sum(pg_total_relation_size(oid)) FROM pg_class"
                " WHERE relkind = 'r' AND relname LIKE 'territories_street%%'"
            )
        else:
            cursor.execute(
                "SELECT (page_count - freelist_count) * page_size"
                " FROM pragma_page_count, pragma_freelist_count, pragma_page_size"
            )
        return int(cursor.fetchone()[0])


def _measure_search(cases: list[Any]) -> None:
    from django.db import connection

    from boucle.foundation.territories.addresses import geocoder
    from boucle.foundation.territories.models import Territory

    territories = {territory.code: territory for territory in Territory.objects.filter(level="commune")}
    by_variant: dict[str, list[tuple[bool, bool, bool]]] = defaultdict(list)
    # On SQLite everything runs in this thread, so other load on the machine can be excluded.
    read_clock = time.thread_time if connection.vendor == "sqlite" else time.perf_counter
    times = []
    for case in cases:
        inside = territories.get(case.inside)
        started = read_clock()
        response = geocoder.geocode(case.text, inside=inside)
        times.append(read_clock() - started)
        right = [_is_correct(address, case, territories) for address in response.addresses]
        is_misled = response.only is not None and not right[0]
        by_variant[case.variant].append((right[:1] == [True], any(right), is_misled))
        if "-v" in sys.argv and right[:1] != [True]:
            print(case, "→", [(address.label, round(address.score, 3)) for address in response.addresses[:3]])
    if "-v" in sys.argv:
        for variant, results in sorted(by_variant.items()):
            print(f"{variant:32}{_format_accuracy(results)}  of {len(results)}")
    every = [result for results in by_variant.values() for result in results]
    first, _shown, misled = (100 * statistics.mean(column) for column in zip(*every, strict=True))
    figures.report(f"right first, of {len(every):,} queries", first, "%", at_least=MIN_PERCENT)
    figures.report("wrong without a prompt", misled, "%")
    mean, baseline = 1000 * statistics.mean(times), 1000 * _measure_baseline()
    figures.report("mean query", mean, "ms", baseline=baseline, at_most=MAX_SEARCH_MS)


def _format_accuracy(results: list[tuple[bool, bool, bool]]) -> str:
    first, shown, misled = (sum(column) / len(results) for column in zip(*results, strict=True))
    return f"first {first:6.1%}  shown {shown:6.1%}  wrong without a choice {misled:5.1%}"


def _is_correct(address: Any, case: Any, territories: dict[str, Any]) -> bool:
    """Return whether the commune, street and house number all match."""
    from benchmarks.addresses_cases import normalize_street

    if address.territory_id != territories[case.commune].pk:
        return False
    is_number_right = not case.number or address.number.replace(" ", "").lower() == case.number.lower()
    return normalize_street(address.street) == case.street and is_number_right


def _measure_baseline() -> float:
    """Return the median time to fetch one row by primary key, the least any search must do."""
    from django.db import connection

    connection.ensure_connection()
    raw = connection.connection.cursor()
    placeholder = "%s" if connection.vendor == "postgresql" else "?"
    times = []
    for number in range(1, 2000):
        started = time.perf_counter()
        raw.execute(f"SELECT names, lat, lon, numbers FROM territories_street WHERE id = {placeholder}", [number])
        raw.fetchall()
        times.append(time.perf_counter() - started)
    return statistics.median(times)


if __name__ == "__main__":
    figures.run(main)
