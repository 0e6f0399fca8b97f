"""Load the application before forking, so that processes share its memory."""

import gc
import logging
from functools import lru_cache
from urllib.parse import urlsplit
from wsgiref.util import setup_testing_defaults

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connections
from django.urls import get_resolver, reverse
from django.utils.translation import trans_real

# Allocations between two collections. With Python's default of 700, a page spends up to a tenth of its time collecting.
GC_THRESHOLD = 20_000
MAX_CACHED_MESSAGES = 4096


def load_urlconf() -> None:
    """Import all views now. Otherwise the first `reverse` might do so while holding SQLite's write lock."""
    _ = get_resolver().url_patterns


def cache_translations(language: str) -> None:
    """Django searches every package's catalogue in turn, for each of the hundreds of messages on a page."""
    catalogue = trans_real.translation(language)
    cached = lru_cache(MAX_CACHED_MESSAGES)(catalogue.gettext)
    catalogue.gettext = cached  # type: ignore[method-assign]  # Django has no setting for its catalogue class


def warm_up() -> None:
    """Load views, templates and catalogues by requesting a page per language, then close connections."""
    gc.disable()  # nothing loaded here becomes garbage, so collecting would only slow down start-up
    application = get_wsgi_application()
    logging.getLogger("boucle.requests").disabled = True  # do not log the warm-up requests
    for code, _name in settings.LANGUAGES:
        cache_translations(code)
        environ = {"PATH_INFO": reverse("account_login"), "HTTP_ACCEPT_LANGUAGE": code}
        environ["HTTP_HOST"] = urlsplit(settings.ORIGIN).netloc
        setup_testing_defaults(environ)
        response = application(environ, lambda status, headers, failure=None: lambda part: None)
        response.close()
    logging.getLogger("boucle.requests").disabled = False
    connections.close_all()
    gc.set_threshold(GC_THRESHOLD)
    gc.enable()
    gc.collect()
    gc.freeze()  # stop the collector from writing to these objects, so that forked processes keep sharing them
