"""Fixtures and hooks for the whole suite: databases, demo data and a real browser."""

import gc
import os
import shutil
import socket
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import takewhile
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.db import connection, connections
from django.test import override_settings
from django.utils import translation
from hypothesis import HealthCheck
from hypothesis import settings as hypothesis_settings
from playwright.sync_api import Browser, ConsoleMessage, Page, Request, Response, sync_playwright
from pytest_django import DjangoDbBlocker
from pytest_django.live_server_helper import LiveServer

from boucle.during.crisis.open_items import alarms
from config import translations
from tests import commits, engines, scenes, whitespace
from tests.front import front  # noqa: F401  # fixture
from tests.outages import page_with_worker, proxy  # noqa: F401  # fixtures
from tests.site import axe

# Playwright runs an event loop in the test's thread, where Django would reject database calls.
os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "true"

# No deadline, as the machine may be busy. A push reuses the same examples; `make test-all` draws new ones.
hypothesis_settings.register_profile(
    "ours", deadline=None, suppress_health_check=[HealthCheck.too_slow], derandomize=not os.environ.get("ALL")
)
hypothesis_settings.load_profile("ours")
if not os.environ.get("ALL"):
    # Hypothesis also draws the constants of the modules imported so far, which depend on the tests that ran before.
    pytest.MonkeyPatch().setattr("hypothesis.internal.conjecture.providers.is_local_module_file", lambda _path: False)

HERE = frozenset({"localhost", "127.0.0.1", ""})
CHROMIUM = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    # Optimising axe costs more than it saves. Only a long loop, such as the proof of work, reaches this count.
    "--js-flags=--no-maglev --invocation-count-for-turbofan=30000",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
]


# A test that requests one of these uses the database.
DATABASE_FIXTURES = frozenset({"db", "transactional_db", "live_server"})


# Real data files next to the project, absent from a user's machine.
SHARED = Path(__file__).resolve().parents[2] / "shared"
LACKING = pytest.mark.skip(reason="the folder of shared data is not beside the project")


STAGE = scenes.Stage()


def pytest_sessionstart() -> None:
    translations.compile_all()
    gc.set_threshold(50_000, 20, 50)  # by default, collecting garbage takes a third of the time to load the tests
    # CPython frees each 16 kB chunk of its stack as soon as it is empty. Under a large frame, calls fit in one chunk.
    for function in (pytest.Function.setup, pytest.Function.runtest, threading.Thread.run):
        function.__code__ = function.__code__.replace(co_stacksize=2**14)


@pytest.hookimpl(tryfirst=True)  # before `-m` selects
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark the tests that use a browser or the database; the others do not depend on the engine."""
    items[:] = filter(runs_on_this_engine, items)
    for item in items:
        if item.get_closest_marker("shared") is not None and not SHARED.exists():
            item.add_marker(LACKING)
        if item.get_closest_marker("exhaustive") is not None and not os.environ.get("ALL"):
            item.add_marker(pytest.mark.skip(reason="in `make test-all`"))
        fixtures = set(getattr(item, "fixturenames", ()))
        if "browser" in fixtures:
            item.add_marker(pytest.mark.browser)
        if needs_slow_tier(item):
            item.add_marker(pytest.mark.slow)
        is_about_looks = item.get_closest_marker("look") is not None  # same pages on both engines
        if not is_about_looks and (item.get_closest_marker("django_db") or fixtures & DATABASE_FIXTURES):
            item.add_marker(pytest.mark.database)
            if engines.is_engine_specific(item.nodeid):
                item.add_marker(pytest.mark.engine)


def runs_on_this_engine(item: pytest.Item) -> bool:
    return all(marker.args[0] == connection.vendor for marker in item.iter_markers("only_on"))


def needs_slow_tier(item: pytest.Item) -> bool:
    """Of the tests that use the database, `make test` runs the essential files and the main journeys."""
    markers = {marker.name for marker in item.iter_markers()}
    fixtures = set(item.fixturenames)
    if "main_journey" in markers:
        return False
    if "shared" in markers or fixtures & {"browser", "demo", "own_demo"}:
        return True
    if "essential" in markers or os.environ.get("CHANGED"):
        return False
    return "django_db" in markers or bool(fixtures & DATABASE_FIXTURES)


@pytest.hookimpl(tryfirst=True)  # before an xdist worker reports its order
def pytest_collection_finish(session: pytest.Session) -> None:
    """Group the shuffled tests by scene and freeze the loaded modules.

    Scanning them again for garbage took a twelfth of a run.
    """
    session.items[:] = delay_demo_tests(scenes.sort_by_scene(session.items))
    gc.collect()
    gc.freeze()


def delay_demo_tests(tests: list[pytest.Item]) -> list[pytest.Item]:
    """A demo is seeded again once it is old. Its tests wait for the journeys, which come last and use it too."""
    first = list(takewhile(lambda test: "live_server" not in test.fixturenames, tests))
    return [*sorted(first, key=lambda test: "demo" in test.fixturenames), *tests[len(first) :]]


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport():
    """In CI, beside the shared data, a skipped test is a failure: nobody would notice that it no longer runs."""
    report = yield
    if report.skipped and os.environ.get("CI") and SHARED.exists():
        report.outcome = "failed"
        report.longrepr = str(report.longrepr)
    return report


def pytest_unconfigure() -> None:
    """Delete this run's data folder; see `config.settings_test`."""
    shutil.rmtree(os.environ["BOUCLE_DATA"], ignore_errors=True)


@pytest.fixture
def closed_port() -> Iterator[int]:
    """A local port that refuses connections: bound, but not listening."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield int(held.getsockname()[1])


@pytest.fixture(scope="session")
def django_db_setup(
    request: pytest.FixtureRequest, django_test_environment: None, django_db_blocker: DjangoDbBlocker
) -> Iterator[None]:
    """Give this process a copy of the migrated database instead of migrating at each run."""
    from tests import databases

    with django_db_blocker.unblock():
        databases.switch_database(databases.clone_database(get_worker_id(request.config)))
    yield
    with django_db_blocker.unblock():
        STAGE.clear()
        connections.close_all()


@pytest.fixture
def standing_scenes(
    request: pytest.FixtureRequest, django_db_setup: None, django_db_blocker: DjangoDbBlocker, forgotten_places: None
) -> dict[str, Any]:
    """The objects created by this test's scenes; see `tests.scenes`."""
    marker = request.node.get_closest_marker("django_db")
    has_own_transactions = bool({"live_server", "transactional_db"} & set(request.fixturenames)) or (
        marker is not None and bool(marker.kwargs.get("transaction"))
    )
    with django_db_blocker.unblock():
        return STAGE.show(scenes.get_scene_builders(request.node), is_kept=not has_own_transactions)


@pytest.fixture
def _django_db_helper(standing_scenes: dict[str, Any], _django_db_helper: None) -> None:
    """Build scenes before pytest-django opens the test's transaction."""


@pytest.fixture(scope="module")
def demo(request: pytest.FixtureRequest, django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    """The full demo database, shared by a module's tests; each test's writes are rolled back."""
    yield from use_demo_database(request.config, django_db_blocker)


@pytest.fixture
def own_demo(
    request: pytest.FixtureRequest, transactional_db: None, django_db_blocker: DjangoDbBlocker
) -> Iterator[None]:
    """A private copy of the demo database, for a test with real transactions."""
    yield from use_demo_database(request.config, django_db_blocker)


def use_demo_database(config: pytest.Config, blocker: DjangoDbBlocker) -> Iterator[None]:
    from tests import databases

    with blocker.unblock():
        STAGE.clear()  # its rows are in a transaction on the previous database
        with databases.demo(get_worker_id(config)):
            yield
            STAGE.clear()


def get_worker_id(config: pytest.Config) -> str:
    return str(getattr(config, "workerinput", {}).get("workerid", "alone"))


@pytest.fixture(scope="session", autouse=True)
def emptied_tables() -> Iterator[None]:
    """Empty the tables after a test with real transactions.

    Django's `flush` takes ten times as long, and the append-only triggers reject it.
    """
    from django.test import TransactionTestCase

    from tests import databases

    teardown = TransactionTestCase._fixture_teardown
    TransactionTestCase._fixture_teardown = lambda self: databases.empty_tables()
    yield
    TransactionTestCase._fixture_teardown = teardown


@pytest.fixture(scope="session", autouse=True)
def normalized_html() -> Iterator[None]:
    with whitespace.normalizing_client(), commits.settling_client():
        yield


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    """One Chromium for the run."""
    with sync_playwright() as playwright:
        # Without either program, Playwright runs the one that it downloaded: see browser.sh.
        path = os.pathsep.join([*os.get_exec_path(), str(Path(sys.executable).parent)])
        program = shutil.which("chromium-headless-shell", path=path) or shutil.which("chromium")
        if not (program or os.environ.get("CI") or Path(playwright.chromium.executable_path).exists()):
            pytest.skip("Chromium is not installed")
        chromium = playwright.chromium.launch(executable_path=program, args=CHROMIUM)
        yield chromium
        chromium.close()


def record_page_problems(page: Page, problems: list[str]) -> None:
    """Record CSP violations, script errors, external requests and missing files.

    A page may itself be an error (404, 403, 422): the browser's console line about that is ignored.
    """

    def on_console(message: ConsoleMessage) -> None:
        if message.type == "error" and not message.text.startswith("Failed to load resource"):
            problems.append(f"console: {message.text}")

    def on_request(request: Request) -> None:
        if request.url.startswith("http") and urlsplit(request.url).hostname not in HERE:
            problems.append(f"another host was asked: {request.url}")

    def on_response(response: Response) -> None:
        is_file = response.request.resource_type not in {"document", "xhr", "fetch"}
        if response.status >= (400 if is_file else 500):
            problems.append(f"{response.status}: {response.url}")

    page.on("console", on_console)
    page.on("request", on_request)
    page.on("response", on_response)
    page.on("pageerror", lambda error: problems.append(f"script: {error}"))


@contextmanager
def open_page(browser: Browser, server: LiveServer, **options: Any) -> Iterator[Page]:
    """Service workers are blocked: their requests escape `page.route` and request counts."""
    problems: list[str] = []
    context = browser.new_context(base_url=server.url, locale="fr-FR", service_workers="block", **options)
    if options.get("java_script_enabled") is False:
        axe.without_scripts.add(context)
    context.set_default_timeout(10_000)
    context.on("page", lambda page: record_page_problems(page, problems))
    with context:  # left open by a failure, its pages would poll the server during later tests
        yield context.new_page()
    assert problems == []


@pytest.fixture
def page(browser: Browser, live_server: LiveServer) -> Iterator[Page]:
    """A new page on the live server: `page.goto("/")`. Any problem on the page fails the test."""
    with open_page(browser, live_server) as window:
        yield window


@pytest.fixture
def page_without_scripts(browser: Browser, live_server: LiveServer) -> Iterator[Page]:
    """The same, with JavaScript off."""
    with open_page(browser, live_server, java_script_enabled=False) as window:
        yield window


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    """Start each test in French: a request in English leaves its language active on the thread."""
    with translation.override(settings.LANGUAGE_CODE):
        yield


@pytest.fixture(autouse=True)
def forgotten_sendings(request: pytest.FixtureRequest) -> None:
    """Reset the throttling counters: after ten submissions, forms ask for an anti-robot proof.

    Counters in the database are rolled back with their test, except in browser tests.
    """
    from django.core.cache import cache, caches
    from django.core.cache.backends.filebased import FileBasedCache

    if "live_server" in request.fixturenames:
        request.getfixturevalue("live_server")
        cache.clear()
    elif isinstance(caches["default"], FileBasedCache):
        cache.clear()


@pytest.fixture(autouse=True)
def forgotten_counts() -> None:
    """Drop the visit counts that other tests buffered for territories that no longer exist."""
    from boucle.foundation.core import counters

    counters.counts.clear()


@pytest.fixture(autouse=True)
def forgotten_places() -> None:
    """Clear in-process caches: each test's territories and events reuse the ids of earlier tests."""
    from boucle.foundation.live import fragments
    from boucle.foundation.live import queries as live_queries
    from boucle.foundation.territories.queries import revision_cache

    revision_cache.entries.clear()
    fragments.get_slot.cache_clear()
    live_queries.buffers.clear()
    alarms.forget()


@pytest.fixture
def gateway(request, monkeypatch, settings):
    """A local SMS gateway that the site is configured for. Parametrize it indirectly to choose the provider."""
    from tests import gateways

    with gateways.serve(getattr(request, "param", "generic")) as server:
        for name, value in server.settings.items():
            monkeypatch.setitem(settings.BOUCLE, name, value)
        yield server


@pytest.fixture
def outage_checks(settings, db):
    """Staff pages check at each request that emails and SMS can leave. A worker has just been seen."""
    from boucle.foundation.core import clock
    from boucle.foundation.server.models import Heartbeat

    settings.OUTAGE_CHECK_SECONDS = 0
    Heartbeat.objects.update_or_create(name="worker", defaults={"at": clock.now()})


@pytest.fixture
def twilio(settings):
    """A local Twilio that the site is configured for."""
    from tests import telephones

    with telephones.serve() as server:
        settings.BOUCLE = settings.BOUCLE | server.settings
        yield server


@pytest.fixture(autouse=True)
def discarded_stored_settings() -> Iterator[None]:
    from boucle.foundation.server.queries import stored_settings

    with override_settings():
        yield
        stored_settings.apply({})
