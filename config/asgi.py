"""ASGI application, which `boucle serve` runs: separate queues in front of `config.wsgi`."""

import sys

from config import wsgi

from boucle.foundation.server.front.router import Router  # isort: skip  # after Django's own start


def build_application(threads: int) -> Router:
    sys.setswitchinterval(0.001)  # by default, a thread that holds the write lock waits 5 ms after each statement
    return Router(wsgi.application, wsgi.cache, threads)


application = build_application(threads=4)
