"""Write stored text in the site's language, whatever the language of the user whose action produced it."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.conf import settings
from django.utils import translation


@contextmanager
def site_language() -> Iterator[None]:
    """Also a decorator. Unlike `translation.override`, it can then be shared between threads."""
    with translation.override(settings.LANGUAGE_CODE):
        yield


def site_gettext(message: str) -> str:
    with site_language():
        return translation.gettext(message)
