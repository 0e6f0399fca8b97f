"""Responses that the browser treats as files."""

from typing import TypeVar

from django.http import HttpResponseBase
from django.utils.http import content_disposition_header

Response = TypeVar("Response", bound=HttpResponseBase)


def as_file(response: Response, filename: str, *, inline: bool = False) -> Response:
    """Set Content-Disposition. With `inline`, the browser shows the file instead of saving it."""
    response["Content-Disposition"] = str(content_disposition_header(not inline, filename))
    return response
