"""What every test may use: folders of the run, three standing characters, a real browser."""

import gc
import os
import shutil
import socket
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.db import connection, connections
from django.utils import translation
from hypothesis import HealthCheck
from hypothesis import settings as hypothesis_settings
from playwright.sync_api import Browser, ConsoleMessage, Page, Request, Response, sync_playwright
from pytest_django import DjangoDbBlocker
from pytest_django.live_server_helper import LiveServer

from tests import engines, scenes, statements

# Playwright runs an event loop in the test's thread; Django would take a database call for a mistake.
os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "true"

# A busy machine is no defect: no example is timed. A push tries the same examples each time, `make test-all` new ones.
hypothesis_settings.register_profile(
    "ours", deadline=None, suppress_health_check=[HealthCheck.too_slow], derandomize=not os.environ.get("ALL")
)
hypothesis_settings.load_profile("ours")

HERE = frozenset({"localhost", "127.0.0.1", ""})
CHROMIUM = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
]


# What asks for one of these reads or writes the database.
DATABASE_FIXTURES = frozenset({"db", "transactional_db", "live_server"})


# Real files beside the project, which a user's machine does not have.
SHARED = Path(__file__).resolve().parents[2] / "shared"
LACKING = pytest.mark.skip(reason="the folder of shared data is not beside the project")


STAGE = scenes.Stage()


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Marks what drives a browser, and what reads or writes the database: the rest is the same on any engine."""
    for item in items:
        if item.get_closest_marker("shared") is not None and not SHARED.exists():
            item.add_marker(LACKING)
        fixtures = set(getattr(item, "fixturenames", ()))
        if "browser" in fixtures:
            item.add_marker(pytest.mark.browser)
        is_about_looks = item.get_closest_marker("look") is not None  # the same pages from the same rows
        if not is_about_looks and (item.get_closest_marker("django_db") or fixtures & DATABASE_FIXTURES):
            item.add_marker(pytest.mark.database)
            if engines.is_about_the_engine(item.nodeid.partition("::")[0], getattr(item, "originalname", item.name)):
                item.add_marker(pytest.mark.engine)


@pytest.hookimpl(tryfirst=True)  # before a worker of xdist tells its order
def pytest_collection_finish(session: pytest.Session) -> None:
    """Tests are shuffled by then, and brought into the order of their scenes.

    Every module of the suite is loaded and stays: looking through them again for garbage took a twelfth of a run."""
    session.items[:] = scenes.in_order(session.items)
    gc.collect()
    gc.freeze()
    gc.set_threshold(50_000, 20, 50)


def pytest_unconfigure() -> None:
    """The files of this run, see `config.settings_test`."""
    shutil.rmtree(os.environ["BOUCLE_DATA"], ignore_errors=True)


@pytest.fixture
def closed_port() -> Iterator[int]:
    """A port of this machine where nobody answers: the test holds it, and does not listen."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield int(held.getsockname()[1])


@pytest.fixture(scope="session")
def django_db_setup(
    request: pytest.FixtureRequest, django_test_environment: None, django_db_blocker: DjangoDbBlocker
) -> Iterator[None]:
    """A copy of the migrated database for this process, in place of migrations at each run."""
    from tests import databases

    with django_db_blocker.unblock():
        databases.use(databases.make_copy(worker_of(request.config)))
    yield
    with django_db_blocker.unblock():
        STAGE.clear()
        connections.close_all()


@pytest.fixture
def standing_scenes(
    request: pytest.FixtureRequest, django_db_setup: None, django_db_blocker: DjangoDbBlocker
) -> dict[str, Any]:
    """What the scenes of this test made, see `tests.scenes`."""
    marker = request.node.get_closest_marker("django_db")
    has_own_transactions = bool({"live_server", "transactional_db"} & set(request.fixturenames)) or (
        marker is not None and bool(marker.kwargs.get("transaction"))
    )
    with django_db_blocker.unblock():
        return STAGE.show(scenes.wanted(request.node), is_kept=not has_own_transactions)


@pytest.fixture
def _django_db_helper(
    request: pytest.FixtureRequest, standing_scenes: dict[str, Any], _django_db_helper: None
) -> Iterator[None]:
    """Scenes are made before pytest-django opens the transaction of the test; what it asks from then on is counted."""
    counter = statements.Counter()
    with connection.execute_wrapper(counter):
        yield
    refusal = statements.refusal(request.node.nodeid, counter.count)
    is_of_real_files = request.node.get_closest_marker("shared") is not None  # as long as they are; never in CI
    is_whole_story = os.environ.get("BOUCLE_SCREENSHOTS") == "1"  # told anew for its pictures
    if refusal and not is_of_real_files and not is_whole_story:
        pytest.fail(refusal, pytrace=False)


@pytest.fixture(scope="module")
def demo(request: pytest.FixtureRequest, django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    """The tests of a module read the demo, told whole; what one of them writes is undone, as without it."""
    yield from demo_of(request.config, django_db_blocker)


@pytest.fixture
def own_demo(
    request: pytest.FixtureRequest, transactional_db: None, django_db_blocker: DjangoDbBlocker
) -> Iterator[None]:
    """The same for one test whose transactions are real: a copy of its own."""
    yield from demo_of(request.config, django_db_blocker)


def demo_of(config: pytest.Config, blocker: DjangoDbBlocker) -> Iterator[None]:
    from tests import databases

    with blocker.unblock():
        STAGE.clear()  # its rows stand in a transaction of the database that is left
        with databases.demo(worker_of(config)):
            yield
            STAGE.clear()


def worker_of(config: pytest.Config) -> str:
    return str(getattr(config, "workerinput", {}).get("workerid", "alone"))


@pytest.fixture(scope="session", autouse=True)
def emptied_tables() -> Iterator[None]:
    """After a test with real transactions. Django's `flush` empties all tables and writes their names anew, which
    takes ten times as long, and triggers that keep histories refuse it."""
    from django.test import TransactionTestCase

    from tests import databases

    teardown = TransactionTestCase._fixture_teardown
    TransactionTestCase._fixture_teardown = lambda self: databases.empty_tables()
    yield
    TransactionTestCase._fixture_teardown = teardown


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    """One Chromium for the run."""
    with sync_playwright() as playwright:
        # Without either program, Playwright runs the one that it downloaded: see browser.sh.
        path = os.pathsep.join([*os.get_exec_path(), str(Path(sys.executable).parent)])
        program = shutil.which("chromium-headless-shell", path=path) or shutil.which("chromium")
        chromium = playwright.chromium.launch(executable_path=program, args=CHROMIUM)
        yield chromium
        chromium.close()


def watch(page: Page, problems: list[str]) -> None:
    """Notes what no page of ours may do: break its security policy, err, leave the machine, miss a file.

    A page may itself be a refusal (404, 403, 422): the browser's own line about that is not a problem."""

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
def opened(browser: Browser, server: LiveServer, **options: Any) -> Iterator[Page]:
    problems: list[str] = []
    context = browser.new_context(base_url=server.url, locale="fr-FR", **options)
    context.set_default_timeout(10_000)
    context.on("page", lambda page: watch(page, problems))
    yield context.new_page()
    context.close()
    assert problems == []


@pytest.fixture
def page(browser: Browser, live_server: LiveServer) -> Iterator[Page]:
    """A fresh window on the live server: `page.goto("/")`. It fails the test if a page errs, see `watch`."""
    with opened(browser, live_server) as window:
        yield window


@pytest.fixture
def page_without_scripts(browser: Browser, live_server: LiveServer) -> Iterator[Page]:
    """The same, with JavaScript off."""
    with opened(browser, live_server, java_script_enabled=False) as window:
        yield window


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    """A page read in English leaves its language on the thread: each test begins in French, as a visitor does."""
    with translation.override(settings.LANGUAGE_CODE):
        yield


@pytest.fixture(autouse=True)
def forgotten_sendings(request: pytest.FixtureRequest) -> None:
    """What other tests sent from this machine is not held against this one: after ten, forms ask for a proof. Counts in
    a table are undone with the test that wrote them, but for a browser's."""
    from django.core.cache import cache, caches
    from django.core.cache.backends.filebased import FileBasedCache

    if "live_server" in request.fixturenames:
        request.getfixturevalue("live_server")
        cache.clear()
    elif isinstance(caches["default"], FileBasedCache):
        cache.clear()


@pytest.fixture(autouse=True)
def forgotten_counts() -> None:
    """Pages that other tests read are counted for territories that are gone: no count of theirs is written here."""
    from boucle.foundation.core import counters

    counters.counts.clear()


@pytest.fixture(autouse=True)
def forgotten_places() -> None:
    """Each test makes its own territories and events, under the numbers of those before."""
    from boucle.after.lessons.queries import facts
    from boucle.commons.search.fulltext import vocabulary
    from boucle.during.watch.board import views as board_views
    from boucle.during.watch.log import listing
    from boucle.foundation.live import queries as live_queries
    from boucle.foundation.territories import queries as territories_queries

    territories_queries.clear_revision_caches()
    vocabulary.load_enclosing_area.cache_clear()
    facts.get_cached_event_facts.cache_clear()
    listing.render_listing.cache_clear()
    listing.get_session_page.cache_clear()
    board_views.render_live_fragment.cache_clear()
    live_queries.buffers.clear()
