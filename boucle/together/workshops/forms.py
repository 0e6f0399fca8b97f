"""Parse numbers from POST data."""

from django.http import HttpRequest

MAX_DIGITS = 15


def get_post_int(request: HttpRequest, name: str, default: int = 0) -> int:
    """Return a non-negative integer from the POST data, or the default if it is missing or invalid."""
    value = request.POST.get(name, "")
    return int(value) if value.isascii() and value.isdigit() and len(value) <= MAX_DIGITS else default
