"""WSGI application: live updates, throttling, map tiles, stored settings and the page cache, in front of Django."""

import os

from django.core.wsgi import get_wsgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
django_application = get_wsgi_application()

from boucle.foundation.core import counters, page_cache, throttling  # noqa: E402  # after Django's own start, which reads the settings
from boucle.foundation.live.middleware import LiveMiddleware  # noqa: E402  # as above
from boucle.foundation.server.queries.stored_settings import RefreshMiddleware  # noqa: E402  # as above
from boucle.foundation.territories.basemap import tile_server  # noqa: E402  # as above

counters.start_flush_thread()
cache = page_cache.PageCache(django_application)
application = LiveMiddleware(
    throttling.RequestCountMiddleware(tile_server.TileMiddleware(RefreshMiddleware(cache, on_change=cache.clear)))
)
