"""Log and measure requests by route, never by URL, which may contain a secret."""

import logging
import time
from collections.abc import Callable

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from boucle.foundation.server.queries import health

logger = logging.getLogger("boucle.requests")


def measure(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    def handle(request: HttpRequest) -> HttpResponse:
        started = time.perf_counter()
        response = get_response(request)
        _record_request(request, response, time.perf_counter() - started)
        return response

    return handle


def _record_request(request: HttpRequest, response: HttpResponse, seconds: float) -> None:
    match = request.resolver_match
    route = match.view_name or match.route if match else "none"
    fields = {"method": request.method, "route": route, "status": response.status_code}
    logger.info("request", extra={**fields, "milliseconds": round(seconds * 1000, 1)})
    if settings.BOUCLE["METRICS"]:
        health.REQUEST_COUNT.labels(route, request.method, response.status_code).inc()
        health.REQUEST_DURATION.labels(route).observe(seconds)
