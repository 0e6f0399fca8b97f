"""The page cache: who gets the shared page, who never does, and invalidation."""

import gzip
import itertools
import threading
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from wsgiref.util import setup_testing_defaults

import pytest
from django.conf import settings
from django.core.handlers.wsgi import WSGIHandler
from django.core.signals import request_finished, request_started
from django.db import close_old_connections, connection
from django.http import HttpRequest, HttpResponse, StreamingHttpResponse
from django.middleware.csrf import get_token
from django.shortcuts import get_object_or_404
from django.test.utils import CaptureQueriesContext
from django.urls import include, path
from django.utils import translation

from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.views.current_user import declare
from boucle.foundation.core import clock, counters, page_cache
from boucle.foundation.core.page_cache import cache_control
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import contributions

pytestmark = [pytest.mark.django_db, pytest.mark.urls(__name__)]
made = itertools.count(1)
WORDS = "Une soupe chaude, servie debout, sans inscription. " * 40


def plain(request: HttpRequest, slug: str) -> HttpResponse:
    place = get_object_or_404(Territory, slug=slug)
    name = request.user.name if request.user.is_authenticated else "everybody"
    output = f"<p>{next(made)} {translation.get_language()} {name} {WORDS}"
    return page_cache.mark_public(HttpResponse(output), place)


def with_token(request: HttpRequest, slug: str) -> HttpResponse:
    return page_cache.mark_public(
        HttpResponse(f"{next(made)} {get_token(request)}"), get_object_or_404(Territory, slug=slug)
    )


def unmarked(request: HttpRequest) -> HttpResponse:
    return HttpResponse(f"{next(made)}")


def not_found_view(request: HttpRequest, slug: str) -> HttpResponse:
    return page_cache.mark_public(HttpResponse(f"{next(made)}", status=404), get_object_or_404(Territory, slug=slug))


def stream(request: HttpRequest) -> StreamingHttpResponse:
    return StreamingHttpResponse(iter([b"one", b"two"]))


urlpatterns = [
    path("plain/<slug>", declare(Access.PUBLIC, plain)),
    path("token/<slug>", declare(Access.PUBLIC, with_token)),
    path("unmarked", declare(Access.PUBLIC, unmarked)),
    path("refusal/<slug>", declare(Access.PUBLIC, not_found_view)),
    path("stream", declare(Access.PUBLIC, stream)),
    path("", include("config.urls")),  # an error is a full page of the site
]


class RecordedResponse:
    def __init__(self, application: page_cache.Application, address: str, **headers: str) -> None:
        environ: dict[str, Any] = {"REQUEST_METHOD": headers.pop("METHOD", "GET")}
        environ["PATH_INFO"], _, environ["QUERY_STRING"] = address.partition("?")
        setup_testing_defaults(environ)
        environ |= {f"HTTP_{name}": value for name, value in headers.items()}
        given: Iterable[bytes] = application(environ, self.start)
        self.body = b"".join(given)

    def start(self, status: str, headers: list[tuple[str, str]], exc_info: Any = None) -> None:
        self.status, self.headers = status, {name.lower(): value for name, value in headers}


@pytest.fixture
def place() -> Iterator[Territory]:
    """A commune; the handler leaves the test's own connection open, as Django's test client does."""
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    yield contributions.commune()
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


@pytest.fixture
def site() -> page_cache.PageCache:
    return page_cache.PageCache(WSGIHandler())


def test_the_same_bytes_are_served_until_the_revision_changes(site: page_cache.PageCache, place: Territory) -> None:
    first, second = RecordedResponse(site, f"/plain/{place.slug}"), RecordedResponse(site, f"/plain/{place.slug}")
    assert (second.status, second.body, second.headers["etag"]) == ("200 OK", first.body, first.headers["etag"])
    territories_actions.bump_revision(territory_id=place.pk)
    site.revisions.clear()  # as if a twentieth of a second had passed
    assert RecordedResponse(site, f"/plain/{place.slug}").body != first.body


def test_visitors_of_an_outdated_page_share_one_rendering(monkeypatch: pytest.MonkeyPatch) -> None:
    calls, has_started, is_waiting = [], threading.Event(), threading.Event()

    def application(environ, start):
        calls.append(environ)
        if len(calls) == 2:
            [rendering] = site.renderings.values()
            rendering.wait = lambda _seconds: (is_waiting.set(), threading.Event.wait(rendering, 30))
            has_started.set()
            is_waiting.wait(30)
        start("200 OK", [(cache_control.CACHE_HEADER, "0.0.86400"), ("Cache-Control", "public")])
        return [b"%d" % len(calls)]

    site = page_cache.PageCache(application)
    RecordedResponse(site, "/")
    monkeypatch.setattr(site, "is_fresh", lambda page: page.body != b"1")
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(RecordedResponse, site, "/")
        has_started.wait(30)
        assert (RecordedResponse(site, "/").body, first.result().body, len(calls)) == (b"2", b"2", 2)


def test_a_cached_page_queries_only_the_revision(site: page_cache.PageCache, place: Territory) -> None:
    RecordedResponse(site, f"/plain/{place.slug}")
    site.revisions.clear()
    with CaptureQueriesContext(connection) as queries:
        RecordedResponse(site, f"/plain/{place.slug}")
        RecordedResponse(site, f"/plain/{place.slug}")
    assert len(queries) == 1


def test_a_page_is_rendered_again_after_a_minute(
    site: page_cache.PageCache, place: Territory, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = RecordedResponse(site, f"/plain/{place.slug}")
    later = time.time() + 60
    monkeypatch.setattr(time, "time", lambda: later)
    assert RecordedResponse(site, f"/plain/{place.slug}").body != first.body


def test_each_language_has_its_page_by_cookie_and_by_browser(site: page_cache.PageCache, place: Territory) -> None:
    french = RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_LANGUAGE="fr-FR,fr;q=0.9")
    english = RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_LANGUAGE="en-GB,en;q=0.9")
    chosen = RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_LANGUAGE="fr", COOKIE="language=en")
    assert b" fr " in french.body
    assert b" en " in english.body
    assert b" en " in chosen.body
    assert RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_LANGUAGE="fr-BE").body == french.body
    assert b" fr " in RecordedResponse(site, f"/plain/{place.slug}").body


def test_who_has_a_session_or_a_message_gets_a_page_of_their_own(site: page_cache.PageCache, place: Territory) -> None:
    common = RecordedResponse(site, f"/plain/{place.slug}")
    for cookie in (f"{settings.SESSION_COOKIE_NAME}=abc", "a=b; messages=hello"):
        own = RecordedResponse(site, f"/plain/{place.slug}", COOKIE=cookie)
        assert own.body != common.body
        assert own.headers["cache-control"] == "private, no-cache"
        assert "etag" not in own.headers
        assert "x-ready" not in own.headers
    assert RecordedResponse(site, f"/plain/{place.slug}", COOKIE="consent=1").body == common.body


def test_a_page_with_a_csrf_token_is_never_cached(site: page_cache.PageCache, place: Territory) -> None:
    first, second = RecordedResponse(site, f"/token/{place.slug}"), RecordedResponse(site, f"/token/{place.slug}")
    assert "set-cookie" in first.headers
    assert first.body != second.body
    with_cookie = RecordedResponse(site, f"/token/{place.slug}", COOKIE=first.headers["set-cookie"].split(";")[0])
    assert with_cookie.body not in {first.body, second.body}
    assert site.pages == {}


def test_posts_errors_streams_and_unmarked_pages_are_never_cached(site: page_cache.PageCache, place: Territory) -> None:
    assert RecordedResponse(site, f"/plain/{place.slug}", METHOD="POST").status.startswith("403")
    assert RecordedResponse(site, f"/refusal/{place.slug}").status == "404 Not Found"
    assert RecordedResponse(site, "/nowhere").status == "404 Not Found"
    assert RecordedResponse(site, "/stream").body == b"onetwo"
    assert RecordedResponse(site, "/unmarked").body != RecordedResponse(site, "/unmarked").body
    assert site.pages == {}


def test_the_cache_marker_is_never_sent_to_the_client(site: page_cache.PageCache, place: Territory) -> None:
    for address in (f"/plain/{place.slug}", f"/refusal/{place.slug}", f"/token/{place.slug}"):
        assert "x-ready" not in RecordedResponse(site, address).headers


def test_a_known_page_is_a_304_without_a_body(site: page_cache.PageCache, place: Territory) -> None:
    first = RecordedResponse(site, f"/plain/{place.slug}")
    again = RecordedResponse(site, f"/plain/{place.slug}", IF_NONE_MATCH=first.headers["etag"])
    assert (again.status, again.body) == ("304 Not Modified", b"")
    assert again.headers["etag"] == first.headers["etag"]
    assert RecordedResponse(site, f"/plain/{place.slug}", IF_NONE_MATCH='"other"').status == "200 OK"


def test_bytes_are_compressed_once_for_who_accepts_it(site: page_cache.PageCache, place: Territory) -> None:
    raw = RecordedResponse(site, f"/plain/{place.slug}")
    packed = RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_ENCODING="gzip, br")
    assert gzip.decompress(packed.body) == raw.body
    assert len(packed.body) == int(packed.headers["content-length"]) < len(raw.body)
    assert packed.headers["etag"] != raw.headers["etag"]
    seen = RecordedResponse(site, f"/plain/{place.slug}", ACCEPT_ENCODING="gzip", IF_NONE_MATCH=packed.headers["etag"])
    assert seen.status == "304 Not Modified"


def test_a_head_has_the_headers_of_the_page_and_no_body(site: page_cache.PageCache, place: Territory) -> None:
    whole, head = (
        RecordedResponse(site, f"/plain/{place.slug}"),
        RecordedResponse(site, f"/plain/{place.slug}", METHOD="HEAD"),
    )
    assert (head.status, head.body, head.headers["content-length"]) == ("200 OK", b"", str(len(whole.body)))


def test_the_order_of_parameters_makes_no_other_page(site: page_cache.PageCache, place: Territory) -> None:
    one = RecordedResponse(site, f"/plain/{place.slug}?q=soupe&theme=manger")
    assert RecordedResponse(site, f"/plain/{place.slug}?theme=manger&q=soupe").body == one.body
    assert RecordedResponse(site, f"/plain/{place.slug}?theme=manger&q=soupes").body != one.body
    assert RecordedResponse(site, f"/plain/{place.slug}?q=soupe&theme=manger", HX_REQUEST="true").body != one.body
    assert (
        RecordedResponse(site, f"/plain/{place.slug}?q=soupe&theme=manger", ACCEPT="application/json").body != one.body
    )


def test_memory_is_bounded_and_the_most_recently_used_page_stays(place: Territory) -> None:
    site = page_cache.PageCache(WSGIHandler(), max_bytes=20_000)
    stored = RecordedResponse(site, f"/plain/{place.slug}?q=0").body
    for number in range(1, 30):
        RecordedResponse(site, f"/plain/{place.slug}?q={number}")
        assert RecordedResponse(site, f"/plain/{place.slug}?q=0").body == stored
    assert site.bytes <= 20_000
    assert site.bytes == sum(page.size for page in site.pages.values())


def test_page_views_are_counted_anonymously(site: page_cache.PageCache, place: Territory) -> None:
    first = RecordedResponse(site, f"/plain/{place.slug}")
    RecordedResponse(site, f"/plain/{place.slug}", IF_NONE_MATCH=first.headers["etag"])
    RecordedResponse(site, f"/plain/{place.slug}", HX_REQUEST="true")
    assert counters.counts[page_cache.VISITS_COUNTER] == {(place.pk, clock.today()): 2}


def test_during_maintenance_django_responds(site: page_cache.PageCache, place: Territory, tmp_path: Any) -> None:
    first = RecordedResponse(site, f"/plain/{place.slug}")
    site.maintenance, site.maintenance_check = tmp_path, (0.0, False)
    assert RecordedResponse(site, f"/plain/{place.slug}").body != first.body


def test_a_host_that_is_not_ours_is_refused(site: page_cache.PageCache, place: Territory, settings: Any) -> None:
    settings.ALLOWED_HOSTS = ["127.0.0.1"]
    assert RecordedResponse(site, f"/plain/{place.slug}", HOST="127.0.0.1").status == "200 OK"
    assert RecordedResponse(site, f"/plain/{place.slug}", HOST="other.example").status == "400 Bad Request"
