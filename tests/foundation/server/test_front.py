"""The queues in front of Django: who waits for whom, and what is refused."""

import asyncio
import json
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlencode

import pytest
from django.http import StreamingHttpResponse
from django.urls import reverse

from boucle.foundation.core.page_cache import PageCache, blank_forms, cache_control
from boucle.foundation.server.front import bridge, pools, refusal, router
from tests.roles import read_main

TIMEOUT = 20


def run(coroutine):
    """Run it in another thread, because Playwright may have left an event loop running in this one."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(asyncio.run, coroutine).result()


async def wait_until_queued(pool):
    """Wait for two requests in its queue, and fail rather than spin for ever if one was refused."""
    async with asyncio.timeout(TIMEOUT):
        while pool.waiting < 2:
            await asyncio.sleep(0)


class Site:
    """Its forms hang until `release` is set. Its one public page has a version."""

    def __init__(self):
        self.release, self.version, self.seen, self.chunks = threading.Event(), b"first", [], 0
        self.cache = PageCache(self.application)
        self.router = router.Router(self.cache, self.cache, threads=1)

    def application(self, environ, start):
        self.seen.append(environ)
        if environ["PATH_INFO"].endswith(("/form/", "/alerts/address/")):
            assert self.release.wait(TIMEOUT)
        public = [(cache_control.CACHE_HEADER, "0.0.60"), ("Cache-Control", "public")] * (environ["PATH_INFO"] == "/")
        if environ["PATH_INFO"] == "/blank/" and self.version == b"first":
            environ[blank_forms.TOKEN_MAKER] = lambda: {"key": str(uuid.uuid4())}
            start("200 OK", [(cache_control.CACHE_HEADER, "0.0.60"), ("Set-Cookie", "csrftoken=a; Path=/")])
            return [b'<input type="hidden" name="key" value="">']
        start("200 OK", [("Content-Type", "text/plain"), *public])
        if environ["PATH_INFO"] == "/export/":
            return StreamingHttpResponse(self.count_chunks())
        return [environ["wsgi.input"].read() or self.version]

    def count_chunks(self):
        for self.chunks in range(100_000):
            yield b"row"

    async def request(self, path="/", parts=(), headers=(), leaves_after=None):
        incoming, sent = asyncio.Queue(), []
        for part in parts:
            incoming.put_nowait({"type": "http.request", "body": part, "more_body": True})
        incoming.put_nowait({"type": "http.request"})

        async def send(message):
            sent.append(message)
            if len(sent) == leaves_after:
                incoming.put_nowait({"type": "http.disconnect"})

        size = str(sum(map(len, parts))).encode()
        headers = [(b"content-length", size), (b"content-type", b"application/x-www-form-urlencoded"), *headers]
        path, _mark, query = path.partition("?")
        scope = {"type": "http", "method": "POST" if parts else "GET", "raw_path": path.encode(), "headers": headers}
        scope |= {"query_string": query.encode(), "http_version": "1.1", "scheme": "http"}
        await asyncio.wait_for(self.router(scope, incoming.get, send), TIMEOUT)
        return sent[0]["status"], b"".join(each["body"] for each in sent[1:])

    async def fill_forms(self):
        forms = [asyncio.create_task(self.request("/form/", [b"a=%d" % number])) for number in range(3)]
        await wait_until_queued(self.router.forms)
        return forms

    def outdate(self, seconds):
        self.version = b"second"
        for page in self.cache.pages.values():
            page.expires, page.checked_at = 0, page.checked_at - seconds


@pytest.fixture
def site():
    made = Site()
    yield made
    made.release.set()


def test_readers_and_staff_do_not_wait_behind_forms_and_every_form_is_answered(site):
    async def night():
        await site.request()
        forms = await site.fill_forms()
        assert await site.request("/room/", headers=[(b"cookie", b"sessionid=1")]) == (200, b"first")
        site.outdate(seconds=1)
        assert await site.request() == (200, b"first")
        await asyncio.gather(*site.router.checking.values())
        assert await site.request() == (200, b"second")
        site.release.set()
        assert await asyncio.gather(*forms) == [(200, b"a=%d" % number) for number in range(3)]

    run(night())


@pytest.mark.parametrize(("is_busy", "seconds"), [(False, 1), (True, router.MAX_UNCHECKED_SECONDS)])
def test_an_old_version_is_served_only_briefly_and_only_on_a_busy_site(site, is_busy, seconds):
    async def night():
        await site.request()
        forms = await site.fill_forms() if is_busy else []
        site.outdate(seconds)
        assert await site.request() == (200, b"second")
        site.release.set()
        await asyncio.gather(*forms)

    run(night())


def test_past_the_limit_a_form_is_refused_with_112_and_can_be_sent_again(site, monkeypatch):
    monkeypatch.setattr(router, "MAX_WAITING", 2)
    text = "Ma mère est <bloquée> à l’étage"

    async def night():
        forms = await site.fill_forms()
        answers = [
            await site.request("/form/", [urlencode(fields).encode()])
            for fields in ({"text": text}, {"password": "mon mot de passe"})
        ]
        site.release.set()
        await asyncio.gather(*forms)
        return answers

    (status, body), (_status, sign_in) = run(night())
    page = read_main(body.decode())
    assert status == 503 and page.get("link", "112")["href"] == "tel:112" and page.get("button", "Renvoyer")
    assert page.node.forms[0].form_values() == [("text", text)] and b"mot de passe" not in sign_in


@pytest.mark.parametrize("body", [b"text=a&in_danger=yes", b'--b\r\nname="in_danger"\r\n\r\nyes\r\n--b--'])
def test_a_declared_emergency_passes_a_queue_that_refuses_other_forms(site, body):
    async def night():
        forms = await site.fill_forms()
        site.router.forms.mean_seconds = router.MAX_WAIT_SECONDS
        answers = [await site.request("/report/", [each]) for each in (body, b"in_danger=no")]
        site.release.set()
        await asyncio.gather(*forms)
        return [status for status, _body in answers]

    assert run(night()) == [200, 503]


def test_a_declared_danger_waits_neither_for_a_slow_request_nor_for_lifts(site, monkeypatch):
    monkeypatch.setattr(pools, "SLOW_SECONDS", TIMEOUT)

    async def night():
        lifts = [asyncio.create_task(site.request("/form/", [b"what=transport"])) for _ in range(4)]
        await wait_until_queued(site.router.lifts)
        answer = await site.request("/report/", [b"what=danger"])
        assert answer[0] == 200 and not any(each.done() for each in lifts)
        site.release.set()
        await asyncio.gather(*lifts)

    run(night())


def test_under_pressure_a_slow_request_does_not_hold_up_its_pool(site, monkeypatch):
    monkeypatch.setattr(pools, "MAX_UNSCHEDULED", 0)
    site.router = router.Router(site.cache, site.cache, threads=2)

    async def night():
        slow = asyncio.create_task(site.request("/form/"))
        while not site.seen:
            await asyncio.sleep(0)
        assert await site.request("/other/") == (200, b"first") and not slow.done()
        site.release.set()
        await slow

    run(night())


def test_a_large_upload_arrives_whole_and_headers_cannot_be_disguised(site, monkeypatch):
    monkeypatch.setattr(bridge, "MAX_PREFETCHED_BYTES", 10)
    site.release.set()
    parts = [bytes([number]) * 7 for number in range(9)]
    headers = [(b"x_forwarded_for", b"192.0.2.1"), (b"cookie", b"a=1"), (b"cookie", b"b=2")]
    assert run(site.request("/%C3%A9t%C3%A9/", parts, headers)) == (200, b"".join(parts))
    [environ] = site.seen
    assert "HTTP_X_FORWARDED_FOR" not in environ and environ["HTTP_COOKIE"] == "a=1; b=2"
    assert environ["PATH_INFO"].encode("latin-1").decode() == "/été/"


@pytest.mark.django_db
def test_a_download_stops_when_its_reader_leaves(site):
    assert run(site.request("/export/", leaves_after=3))[1].startswith(b"rowrow") and site.chunks < 100


def test_a_crowd_waits_for_one_rendering_of_an_uncached_page_without_filling_the_queue(site, monkeypatch):
    monkeypatch.setattr(router, "MAX_WAITING", 5)

    async def night():
        return await asyncio.gather(*(site.request() for _ in range(100)))

    assert run(night()) == [(200, b"first")] * 100 and len(site.seen) == 1


def test_an_emergency_and_the_staff_get_their_turn_before_a_line_of_forms_ends(site):
    async def night():
        forms = [site.request("/report/", [b"in_danger=no"]) for _ in range(50)]
        staff = site.request("/room/", headers=[(b"cookie", b"sessionid=1")])
        await asyncio.gather(*forms, staff, site.request("/urgent/", [b"in_danger=yes"]))

    run(night())
    assert {"/urgent/", "/room/"} < {each["PATH_INFO"] for each in site.seen[:5]} and len(site.seen) == 52


def test_a_blank_form_is_served_when_other_pages_are_refused_until_it_is_withdrawn(site, monkeypatch):
    async def night():
        await site.request("/blank/")
        forms = await site.fill_forms()
        monkeypatch.setattr(router, "MAX_WAITING", 0)
        first, second, other = [await site.request(path) for path in ("/blank/", "/blank/", "/other/")]
        assert (first[0], second[0], other[0]) == (200, 200, 503) and first != second
        site.outdate(seconds=1)
        await site.request("/blank/")
        site.release.set()
        await asyncio.gather(*forms, *site.router.checking.values())
        assert not site.cache.pages

    run(night())


def test_a_click_passes_waiting_reloads(site):
    cookie = (b"cookie", b"sessionid=1")

    async def night():
        stuck = asyncio.create_task(site.request("/form/", headers=[cookie, (b"live-reload", b"1")]))
        while not site.seen:
            await asyncio.sleep(0)
        assert await site.request("/room/", headers=[cookie]) == (200, b"first") and not stuck.done()
        site.release.set()
        await stuck

    run(night())


def test_address_checks_wait_in_their_own_queue(site):
    path = reverse("crisis:check_address", args=["bron"])

    async def night():
        checks = [asyncio.create_task(site.request(path, [b"address=1"])) for _neighbour in range(3)]
        while site.router.addresses.waiting < 2:
            await asyncio.sleep(0)
        assert [await site.request(), await site.request("/help/", [b"a=1"])] == [(200, b"first"), (200, b"a=1")]
        site.release.set()
        assert await asyncio.gather(*checks) == [(200, b"address=1")] * 3

    run(night())


VITAL_ROUTES = {
    "crisis:door": [1, "key", 2],
    "crisis:doors": [1, "key"],
    "crisis:join": [1, "key"],
    "crisis:shelter_link": [1, "key"],
    "crisis:shelter_offers": [1, "key"],
    "crisis:check_address": ["bron"],
    "crisis:alarms": [],
    "offline:token": [],
}


@pytest.mark.parametrize("route", VITAL_ROUTES)
def test_field_work_is_served_while_routine_forms_are_refused(site, monkeypatch, route):
    path = reverse(route, args=VITAL_ROUTES[route])
    monkeypatch.setattr(router, "MAX_WAIT_SECONDS", 1)
    site.router.forms.mean_seconds = site.router.pages.mean_seconds = 1

    async def night():
        forms = await site.fill_forms()
        assert (await site.request("/report/", [b"a=1"]))[0] == 503
        answer = asyncio.create_task(site.request(path, [b"a=1"]))
        await asyncio.sleep(0.01)
        assert (site.router.forms.waiting, site.router.pages.waiting, site.router.pages.running) == (2, 0, {})
        site.release.set()
        await asyncio.gather(*forms)
        return await answer

    assert run(night()) == (200, b"a=1")


def test_routine_forms_give_way_to_field_work_that_waits_too_long_but_an_emergency_does_not(site):
    async def night():
        marks = [asyncio.create_task(site.request("/doors/form/", [b"a=1"])) for _team in range(4)]
        await wait_until_queued(site.router.field)
        site.router.field.mean_seconds = router.MAX_WAIT_SECONDS + 1
        routine, urgent = [(await site.request("/report/", [body]))[0] for body in (b"what=need", b"what=danger")]
        site.release.set()
        return routine, urgent, {status for status, _body in await asyncio.gather(*marks)}

    assert run(night()) == (503, 200, {200})


def test_refused_phones_are_told_to_come_back_one_after_another(site):
    async def night():
        forms = await site.fill_forms()
        site.router.forms.mean_seconds = 30
        answers = [await site.request("/form/", [b"a=1"], [(b"outbox-key", b"k")]) for _phone in range(6)]
        site.release.set()
        await asyncio.gather(*forms)
        return [json.loads(body)["pause"] for _status, body in answers]

    assert run(night()) == [10, 40, 70, 100, refusal.MAX_PAUSE_SECONDS, refusal.MAX_PAUSE_SECONDS]
