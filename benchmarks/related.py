"""Benchmark similar-text search against its full-text statements run by the driver.

python -m benchmarks.related [number of fiches]
"""

import random
import sys
import time
from collections.abc import Callable
from typing import Any

from benchmarks import figures, ground

MIN_RATIO = 1 / 3
SAMPLE_SIZE = 200
SECONDS = 3.0


def main() -> None:
    number = int(sys.argv[1]) if sys.argv[1:] else 100_000
    ground.setup_with_fiches(number)
    from boucle.foundation.lifecycle.models import Contribution
    from boucle.foundation.territories.models import Territory

    country = Territory.objects.get(code="FR")
    chosen = random.Random(1).sample(range(number), SAMPLE_SIZE)
    rows = list(Contribution.objects.order_by("id").values_list("id", "title", "text"))
    texts = [rows[index] for index in chosen]
    statements = [_capture_statements(lambda item=item: _search_similar(country, item)) for item in texts]
    baseline = _measure_rate(lambda place: _execute_statements(statements[place]))
    ours = _measure_rate(lambda place: _search_similar(country, texts[place]))
    assert any(_search_similar(country, item) for item in texts), "no text has a related text"
    figures.report("related items", ours, "/s", baseline=baseline, at_least=MIN_RATIO, relative=True)


def _search_similar(country: Any, item: tuple[int, str, str]) -> Any:
    from boucle.commons.search.fulltext import related

    return related.list_related(f"{item[1]} {item[2]}", country, "initiative", exclude=item[0])


def _capture_statements(call: Callable[[], Any]) -> list[tuple[str, list[Any]]]:
    """Return the full-text statements that a call runs."""
    from django.db import connection

    from boucle.commons.search.fulltext.vocabulary import get_backend

    found: list[tuple[str, list[Any]]] = []

    def capture(execute: Callable[..., Any], sql: str, params: Any, many: bool, context: Any) -> Any:
        if get_backend().CONDITION.split()[0] in sql:
            found.append((sql, list(params or [])))
        return execute(sql, params, many, context)

    with connection.execute_wrapper(capture):
        call()
    return found


def _execute_statements(statements: list[tuple[str, list[Any]]]) -> None:
    from django.db import connection

    with connection.cursor() as cursor:
        for sql, parameters in statements:
            cursor.execute(sql, parameters)
            cursor.fetchall()


def _measure_rate(item: Callable[[int], object]) -> float:
    """Return calls per second, cycling through the texts."""
    done, start = 0, time.perf_counter()
    while time.perf_counter() - start < SECONDS:
        item(done % SAMPLE_SIZE)
        done += 1
    return done / (time.perf_counter() - start)


if __name__ == "__main__":
    figures.run(main)
