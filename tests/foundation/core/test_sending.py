"""Answers sent piece by piece: whole, small on the way, and never finished by an accident."""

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


def answered(
    kind: str = "text/csv; charset=utf-8", *, accepts: str = "", breaks: bool = False
) -> StreamingHttpResponse:
    def view(request: HttpRequest) -> StreamingHttpResponse:
        return StreamingHttpResponse(pieces(breaks=breaks), content_type=kind)

    response = streaming.middleware(view)(RequestFactory().get("/", headers={"accept-encoding": accepts}))
    assert isinstance(response, StreamingHttpResponse)
    return response


def drained(response: StreamingHttpResponse) -> bytes:
    """What a client has got when the server ends the answer, in good order or not."""
    got = b""
    try:
        for piece in response.streaming_content:
            assert isinstance(piece, bytes)
            got += piece
    except RuntimeError:
        got += b""
    return got


def test_a_whole_answer_is_the_same_packed_or_not() -> None:
    packed = answered(accepts="gzip, deflate")
    assert (packed["Content-Encoding"], packed["Vary"]) == ("gzip", "Accept-Encoding")
    content = drained(packed)
    assert zlib.decompress(content, streaming.GZIP_WBITS) == drained(answered()) == b"".join(PIECES)
    assert len(content) < 500


def test_what_is_kept_as_ready_bytes_is_not_packed_twice() -> None:
    def view(request: HttpRequest) -> StreamingHttpResponse:
        return page_cache.mark_public(StreamingHttpResponse(pieces(breaks=False)), None)  # type: ignore[arg-type, return-value]

    response = streaming.middleware(view)(RequestFactory().get("/", headers={"accept-encoding": "gzip"}))
    assert not response.has_header("Content-Encoding")


def test_the_first_piece_leaves_before_the_next_one_is_made() -> None:
    first = next(iter(answered(accepts="gzip").streaming_content))
    assert isinstance(first, bytes)
    assert zlib.decompressobj(streaming.GZIP_WBITS).decompress(first) == PIECES[0]


def test_a_packed_answer_that_breaks_off_is_an_error_for_its_reader() -> None:
    content = drained(answered(accepts="gzip", breaks=True))
    with pytest.raises(zlib.error):
        zlib.decompressobj(streaming.GZIP_WBITS).decompress(content)


def test_a_table_that_breaks_off_is_an_error_for_its_reader() -> None:
    text = drained(answered(breaks=True)).decode()
    with pytest.raises(csv.Error):
        list(csv.reader(io.StringIO(text), strict=True))
    assert text.endswith(streaming.TRUNCATION_NOTICE)


def test_json_that_breaks_off_is_an_error_for_its_reader() -> None:
    text = drained(answered("application/geo+json", breaks=True)).decode()
    with pytest.raises(json.JSONDecodeError):
        json.loads(text)


def test_a_server_that_can_break_the_connection_is_told_to() -> None:
    with pytest.raises(RuntimeError):
        list(answered(breaks=True).streaming_content)
