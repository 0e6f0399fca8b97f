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
    """Return whether the offline outbox sent this form in the background. If so, respond with `acknowledge`."""
    return "application/json" in request.headers.get("Accept", "")


def acknowledge(error: str = "") -> HttpResponse:
    """Respond to a background form submission: 204, or 422 with the error as JSON."""
    return JsonResponse({"error": error}, status=422) if error else HttpResponse(status=204)
