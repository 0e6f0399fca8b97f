"""ASGI application, which `boucle serve` runs: separate queues in front of `config.wsgi`."""

from config import wsgi

from boucle.foundation.running.front.router import Router  # isort: skip  # after Django's own start


def build_application(threads: int) -> Router:
    return Router(wsgi.application, wsgi.cache, threads)


application = build_application(threads=4)
