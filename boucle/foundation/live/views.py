"""Polling view, used when the WSGI middleware is absent, and acknowledgements of background writes."""

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.http import require_GET

from boucle.foundation.live import middleware, queries


@require_GET
def poll_events(request: HttpRequest, ticket: str) -> HttpResponse:
    """Return a channel's events after the last one that the page saw."""
    signed = queries.parse_ticket(ticket)
    if not signed:
        raise Http404
    body = middleware.build_poll_body(signed, request.headers.get("Last-Event-ID", ""), request.META["QUERY_STRING"])
    return HttpResponse(body, headers=dict(middleware.HEADERS))


def is_background_write(request: HttpRequest) -> bool:
    """Whether the outbox sent this form in the background, and so accepts `acknowledge` instead of a page."""
    return "application/json" in request.headers.get("Accept", "")


def acknowledge(error: str = "") -> HttpResponse:
    """Respond to a background write."""
    return JsonResponse({"error": error}, status=422) if error else HttpResponse(status=204)
