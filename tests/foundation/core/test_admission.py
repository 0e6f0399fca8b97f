"""The slots that requests wait for under `boucle serve`."""

import io
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connections
from django.http import HttpResponse, StreamingHttpResponse

from boucle.foundation.core.admission import AdmissionMiddleware


def call(server, method="GET", path="/", **environ):
    environ = {"REQUEST_METHOD": method, "PATH_INFO": path, "CONTENT_LENGTH": "3", **environ}
    return server({"wsgi.input": io.BytesIO(b"a=1"), **environ}, None)


@pytest.fixture
def threads():
    """Requests replace their thread's connection, so none runs on the test's thread."""
    with ThreadPoolExecutor(16) as executor:
        yield executor


def test_staff_and_readers_are_served_while_visitors_forms_wait(threads):
    release, entered, used = threading.Event(), threading.Semaphore(0), set()

    def application(environ, start):
        used.add(id(connections["default"]))
        if environ["PATH_INFO"] == "/report/":
            entered.release()
            release.wait(60)
        return HttpResponse(environ["wsgi.input"].read())

    server = AdmissionMiddleware(application, 4)
    forms = [threads.submit(call, server, "POST", "/report/") for _ in range(10)]
    try:
        assert entered.acquire(timeout=20) and entered.acquire(timeout=20)
        for method, path, cookie in [("GET", "/", ""), ("POST", "/log/", "sessionid=a"), ("POST", "/account/in/", "")]:
            assert threads.submit(call, server, method, path, HTTP_COOKIE=cookie).result(20) == [b"a=1"]
        assert not entered.acquire(blocking=False)
    finally:
        release.set()
    assert [form.result(20) for form in forms] == [[b"a=1"]] * 10
    assert len(used) == 4


@pytest.mark.parametrize("ending", ["read", "closed", "dropped"])
def test_a_download_keeps_its_slot_until_it_ends(threads, ending):
    server = AdmissionMiddleware(lambda environ, start: StreamingHttpResponse([b"a", b"b"]), 1)
    body = threads.submit(call, server).result(20)
    assert server.slots.empty()
    if ending == "read":
        assert threads.submit(list, body).result(20) == [b"a", b"b"]
    elif ending == "closed":
        threads.submit(body.close).result(20)
    else:
        threads.submit(body.__del__).result(20)
    assert server.slots.qsize() == 1
    del body
    assert server.slots.qsize() == 1


def test_an_error_frees_the_slot(threads):
    server = AdmissionMiddleware(lambda environ, start: 1 / 0, 1)
    for _ in range(2):
        assert isinstance(threads.submit(call, server, "POST").exception(20), ZeroDivisionError)
