"""Gzip streaming responses, and make the download fail if the export raises.

The web server ends a failed stream as if it had succeeded, so the failure must show in the body. A gzipped stream ends
with an invalid block. A plain one ends with a trailer that CSV and JSON parsers reject.
"""

import logging
import zlib
from collections.abc import Callable, Iterable, Iterator

from django.http import HttpRequest, StreamingHttpResponse
from django.http.response import HttpResponseBase
from django.utils.cache import patch_vary_headers

from boucle.foundation.core.page_cache import cache_control

COMPRESSION_LEVEL = 3  # three times faster than the default level 6, for 10% more bytes
GZIP_WBITS = 16 + zlib.MAX_WBITS
TRUNCATION_NOTICE = (  # in both languages, because the file may be passed on
    "Fichier interrompu : il manque des lignes, téléchargez-le de nouveau."
    " / This file broke off: rows are missing, take it again."
)
INVALID_DEFLATE_BLOCK = b"\x07"  # header of a final block of the reserved type (RFC 1951, 3.2.3)

logger = logging.getLogger("boucle.requests")

Handler = Callable[[HttpRequest], HttpResponseBase]


def middleware(get_response: Handler) -> Handler:
    def handle(request: HttpRequest) -> HttpResponseBase:
        response = get_response(request)
        if isinstance(response, StreamingHttpResponse) and not response.has_header("Content-Encoding"):
            _wrap_stream(request, response)
        return response

    return handle


def _wrap_stream(request: HttpRequest, response: StreamingHttpResponse) -> None:
    chunks: Iterable[bytes] = response.streaming_content  # type: ignore[assignment]  # we never stream asynchronously
    # The page cache will compress it for the clients that accept gzip.
    is_cacheable = response.has_header(cache_control.CACHE_HEADER)
    if "gzip" in request.headers.get("Accept-Encoding", "") and not is_cacheable:
        response.streaming_content = _gzip_chunks(chunks)
        response["Content-Encoding"] = "gzip"
        del response["Content-Length"]  # this was the length before compression
    else:
        response.streaming_content = _append_trailer_on_error(chunks, _build_error_trailer(response["Content-Type"]))
    patch_vary_headers(response, ("Accept-Encoding",))


def _gzip_chunks(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Compress and flush each chunk; on error, corrupt the stream and re-raise."""
    compressor = zlib.compressobj(COMPRESSION_LEVEL, wbits=GZIP_WBITS)
    try:
        for chunk in chunks:
            yield compressor.compress(chunk) + compressor.flush(zlib.Z_SYNC_FLUSH)
    except Exception:
        logger.exception("streaming response failed")
        yield compressor.flush(zlib.Z_SYNC_FLUSH) + INVALID_DEFLATE_BLOCK
        raise
    yield compressor.flush()


def _append_trailer_on_error(chunks: Iterable[bytes], trailer: bytes) -> Iterator[bytes]:
    try:
        yield from chunks
    except Exception:
        logger.exception("streaming response failed")
        yield trailer
        raise


def _build_error_trailer(content_type: str) -> bytes:
    """Return a trailer that is invalid JSON or, for CSV, an unterminated quoted field."""
    return ("\r\n" + ('"' if content_type.startswith("text/csv") else "") + TRUNCATION_NOTICE).encode()
