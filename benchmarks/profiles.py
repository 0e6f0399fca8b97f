"""Print where the time of a request goes, for a benchmark that misses its target, if BENCH_PROFILE is set."""

import cProfile
import io
import os
import pstats
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterable
from pathlib import Path

SOURCE = f"{Path(__file__).resolve().parents[1]}/boucle/"
LAYERS = {"django/template": "templates", "django/db": "ORM", "django/forms": "forms", SOURCE: "Boucle"}
IS_ENABLED = bool(os.environ.get("BENCH_PROFILE"))
MAX_FUNCTIONS = 12
MAX_SHARE = 0.9  # a function above this only wraps the whole request


def profile_requests(label: str, requests: Iterable[bytes]) -> None:
    """Profile raw HTTP requests, served in this process. The first one warms up imports and caches."""
    if not IS_ENABLED:
        return
    first, *others = requests
    serve(first)
    profile_calls(label, [lambda request=request: serve(request) for request in others])


def profile_calls(label: str, calls: list[Callable[[], object]]) -> None:
    if not IS_ENABLED:
        return
    profiler, started = cProfile.Profile(), time.perf_counter()
    for call in calls:
        profiler.runcall(call)
    milliseconds = (time.perf_counter() - started) * 1000 / len(calls)
    stats = pstats.Stats(profiler).stats
    layers: Counter[str] = Counter()
    functions: Counter[str] = Counter()
    for (path, _line, name), (_primitive, _calls, own, cumulative, _callers) in stats.items():
        is_driver = "sqlite" in name.lower() or "psycopg" in path
        layers["SQL" if is_driver else next((v for k, v in LAYERS.items() if k in path), "other")] += own
        if path.startswith(SOURCE) and not name.startswith("<") and "middleware" not in path:
            functions[f"{path.removeprefix(SOURCE)}:{name}"] += cumulative
    total = layers.total()
    shares = ", ".join(f"{name} {seconds / total:.0%}" for name, seconds in layers.most_common())
    print(f"  profile of {label} ({milliseconds:.0f} ms under the profiler): {shares}")
    for name, seconds in [each for each in functions.most_common() if each[1] < MAX_SHARE * total][:MAX_FUNCTIONS]:
        print(f"    {seconds / total:4.0%}  {name}", flush=True)


def serve(request: bytes) -> bytes:
    """Return the body of the response to a raw HTTP request, or exit if it is an error."""
    from config.wsgi import application

    head, _, body = request.partition(b"\r\n\r\n")
    line, *headers = head.decode().split("\r\n")
    method, url, _version = line.split()
    path, _, query = url.partition("?")
    environ = {"REQUEST_METHOD": method, "PATH_INFO": path, "QUERY_STRING": query, "REMOTE_ADDR": "127.0.0.1"}
    environ |= {"wsgi.url_scheme": "http", "wsgi.input": io.BytesIO(body), "wsgi.errors": sys.stderr}
    for name, value in (header.split(": ", 1) for header in headers):
        key = name.upper().replace("-", "_")
        environ[key if key.startswith("CONTENT_") else f"HTTP_{key}"] = value
    statuses = []
    response = application(environ, lambda status, *rest: statuses.append(status))
    content = b"".join(response)
    if close := getattr(response, "close", None):
        close()
    if statuses[0] >= "400":
        raise SystemExit(f"{url}: {statuses[0]}")
    return content
