"""Responses that the browser treats as files."""

from typing import TypeVar

from django.http import HttpResponseBase
from django.utils.http import content_disposition_header

Response = TypeVar("Response", bound=HttpResponseBase)


def as_file(response: Response, filename: str, *, inline: bool = False) -> Response:
    response["Content-Disposition"] = str(content_disposition_header(not inline, filename))
    return response
