"""A test client that removes template indentation from HTML, so that assertions need not know where lines break.

`response.sent_content` is the page as sent, for tests of its weight. Browser tests get the page unchanged.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest import mock

from django.test import Client

BLOCK = (
    rb"article|aside|blockquote|body|caption|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|h[1-6]|head|header"
    rb"|legend|li|link|main|meta|nav|ol|option|p|script|section|summary|table|tbody|td|th|thead|tr|ul"
)
INLINE = rb"a|abbr|b|button|cite|code|em|i|label|mark|output|q|small|span|strong|sub|sup|time"
PREFORMATTED = re.compile(rb"(<(?:textarea|pre)\b[^<>]*>)(.*?</(?:textarea|pre)>)", re.S)
# A bare line break between two words is somebody's text, not indentation.
BREAK = re.compile(rb"(?<=>)[ \n]*\n[ \n]*|[ \n]*\n(?: [ \n]*|(?=[<>]))")
BREAK_AFTER_TAG = re.compile(rb"(<(?:%b|%b)\b[^<>]*>|</(?:%b)>)\0" % (BLOCK, INLINE, BLOCK))
BREAK_BEFORE_TAG = re.compile(rb"\0(?=>|<(?:%b)\b|</(?:%b|%b)>)" % (BLOCK, BLOCK, INLINE))


def normalize(html: bytes) -> bytes:
    """Drop line breaks around block elements and just inside inline ones; turn the others into one space."""
    parts = PREFORMATTED.split(html)  # markup, opening tag, preformatted text, markup…
    for index in (*range(0, len(parts), 3), *range(1, len(parts), 3)):
        marked = BREAK.sub(b"\0", parts[index])
        parts[index] = BREAK_AFTER_TAG.sub(rb"\1", BREAK_BEFORE_TAG.sub(b"", marked)).replace(b"\0", b" ")
    return b"".join(parts)


@contextmanager
def normalizing_client() -> Iterator[None]:
    send = Client.request

    def request(client: Client, **options: Any) -> Any:
        response = send(client, **options)
        is_html = response.get("Content-Type", "").startswith("text/html")
        if is_html and not response.streaming and not response.has_header("Content-Encoding"):
            response.sent_content, response.content = response.content, normalize(response.content)
        return response

    with mock.patch.object(Client, "request", request):
        yield
