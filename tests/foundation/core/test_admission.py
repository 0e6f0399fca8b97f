"""The slots that requests wait for under `boucle serve`."""

import io
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connections
from django.http import HttpResponse, StreamingHttpResponse
from django.urls import reverse

from boucle.foundation.core.admission import AdmissionMiddleware


def call(server, method="GET", path="/", **environ):
    environ = {"REQUEST_METHOD": method, "PATH_INFO": path, "CONTENT_LENGTH": "3", **environ}
    return server({"wsgi.input": io.BytesIO(b"a=1"), **environ}, None)


@pytest.fixture
def threads():
    """Requests replace their thread's connection, so none runs on the test's thread."""
    with ThreadPoolExecutor(16) as executor:
        yield executor


LANES = {"reader": ("GET", "/", ""), "form": ("POST", "/report/", ""), "member": ("POST", "/log/", "sessionid=a")}


@pytest.mark.parametrize(("crowded", "slots"), [("reader", 4), ("form", 2), ("member", 4)])
def test_a_crowded_lane_delays_no_other(threads, crowded, slots):
    release, entered, used = threading.Event(), threading.Semaphore(0), set()

    def application(environ, start):
        if environ["PATH_INFO"] == LANES[crowded][1]:
            used.add(id(connections["default"]))
            entered.release()
            release.wait(60)
        return HttpResponse(environ["wsgi.input"].read())

    def submit(method, path, cookie):
        return threads.submit(call, server, method, path, HTTP_COOKIE=cookie)

    server = AdmissionMiddleware(application, 4)
    crowd = [submit(*LANES[crowded]) for _ in range(10)]
    try:
        assert all(entered.acquire(timeout=20) for _ in range(slots))
        for name in set(LANES) - {crowded}:
            assert submit(*LANES[name]).result(20) == [b"a=1"]
        assert not entered.acquire(blocking=False)
    finally:
        release.set()
    assert [each.result(20) for each in crowd] == [[b"a=1"]] * 10
    assert len(used) == slots


def test_signing_in_does_not_wait_behind_visitors():
    server = AdmissionMiddleware(None, 1)
    assert server.choose_lane({"PATH_INFO": reverse("account_login")}) is server.members


@pytest.mark.parametrize("ending", ["read", "closed", "dropped"])
def test_a_download_keeps_its_slot_until_it_ends(threads, ending):
    server = AdmissionMiddleware(lambda environ, start: StreamingHttpResponse([b"a", b"b"]), 1)
    body = threads.submit(call, server).result(20)
    assert not server.visitors.free
    if ending == "read":
        assert threads.submit(list, body).result(20) == [b"a", b"b"]
    elif ending == "closed":
        threads.submit(body.close).result(20)
    else:
        threads.submit(body.__del__).result(20)
    assert len(server.visitors.free) == 1
    del body
    assert len(server.visitors.free) == 1


def test_an_error_frees_the_slot(threads):
    server = AdmissionMiddleware(lambda environ, start: 1 / 0, 1)
    for _ in range(2):
        assert isinstance(threads.submit(call, server, "POST").exception(20), ZeroDivisionError)
