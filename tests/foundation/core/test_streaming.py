"""Streaming responses: complete, compressed, and never seemingly complete after a failure."""

import csv
import io
import json
import zlib
from collections.abc import Iterator

import pytest
from django.http import HttpRequest, StreamingHttpResponse
from django.test import RequestFactory

from boucle.foundation.core import page_cache, streaming

PIECES = [b"name,place\r\n", b"Soupe,Bron\r\n" * 500]


def pieces(*, breaks: bool) -> Iterator[bytes]:
    yield from PIECES
    if breaks:
        raise RuntimeError("the database went away")


def build_response(
    kind: str = "text/csv; charset=utf-8", *, accepts: str = "", breaks: bool = False
) -> StreamingHttpResponse:
    def view(request: HttpRequest) -> StreamingHttpResponse:
        return StreamingHttpResponse(pieces(breaks=breaks), content_type=kind)

    response = streaming.middleware(view)(RequestFactory().get("/", headers={"accept-encoding": accepts}))
    assert isinstance(response, StreamingHttpResponse)
    return response


def drained(response: StreamingHttpResponse) -> bytes:
    """Return what the client has received when the response ends, cleanly or not."""
    got = b""
    try:
        for piece in response.streaming_content:
            assert isinstance(piece, bytes)
            got += piece
    except RuntimeError:
        got += b""
    return got


def test_a_complete_response_is_the_same_compressed_or_not() -> None:
    packed = build_response(accepts="gzip, deflate")
    assert (packed["Content-Encoding"], packed["Vary"]) == ("gzip", "Accept-Encoding")
    content = drained(packed)
    assert zlib.decompress(content, streaming.GZIP_WBITS) == drained(build_response()) == b"".join(PIECES)
    assert len(content) < 500


def test_a_cached_response_is_not_compressed_twice() -> None:
    def view(request: HttpRequest) -> StreamingHttpResponse:
        return page_cache.mark_public(StreamingHttpResponse(pieces(breaks=False)), None)

    response = streaming.middleware(view)(RequestFactory().get("/", headers={"accept-encoding": "gzip"}))
    assert not response.has_header("Content-Encoding")


def test_the_first_chunk_is_sent_before_the_next_is_generated() -> None:
    first = next(iter(build_response(accepts="gzip").streaming_content))
    assert isinstance(first, bytes)
    assert zlib.decompressobj(streaming.GZIP_WBITS).decompress(first) == PIECES[0]


def test_an_interrupted_gzip_response_is_an_error_for_the_client() -> None:
    content = drained(build_response(accepts="gzip", breaks=True))
    with pytest.raises(zlib.error):
        zlib.decompressobj(streaming.GZIP_WBITS).decompress(content)


def test_an_interrupted_table_is_an_error_for_the_client() -> None:
    text = drained(build_response(breaks=True)).decode()
    with pytest.raises(csv.Error):
        list(csv.reader(io.StringIO(text), strict=True))
    assert text.endswith(streaming.TRUNCATION_NOTICE)


def test_interrupted_json_is_an_error_for_the_client() -> None:
    text = drained(build_response("application/geo+json", breaks=True)).decode()
    with pytest.raises(json.JSONDecodeError):
        json.loads(text)


def test_the_connection_is_aborted_when_the_server_supports_it() -> None:
    with pytest.raises(RuntimeError):
        list(build_response(breaks=True).streaming_content)
