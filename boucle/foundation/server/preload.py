"""Load the application before forking, so that processes share its memory."""

import gc
import logging
from urllib.parse import urlsplit
from wsgiref.util import setup_testing_defaults

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connections
from django.urls import get_resolver, reverse

from boucle.foundation.danger import detector

# Allocations between two collections. With Python's default of 700, a page spends up to a tenth of its time collecting.
GC_THRESHOLD = 20_000


def load_urlconf() -> None:
    """Import all views now. Otherwise the first `reverse` might do so while holding SQLite's write lock."""
    _ = get_resolver().url_patterns


def warm_up() -> None:
    """Load views, templates and catalogues by requesting a page per language, then close connections."""
    gc.disable()  # nothing loaded here becomes garbage, so collecting would only slow down start-up
    application = get_wsgi_application()
    detector.may_be_in_danger("De l’eau dans la cave")  # or the first call for help would wait for the model to load
    logging.getLogger("boucle.requests").disabled = True  # do not log the warm-up requests
    for code, _name in settings.LANGUAGES:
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
