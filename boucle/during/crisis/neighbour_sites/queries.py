"""Query neighbouring sites and resource requests, and list requests and loans as open items."""

from datetime import datetime, timedelta
from typing import Any

from django.db.models import Case, Min, Q, QuerySet, When
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import CapStatus
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.models import ExternalAlert, NeighbourSite, RequestStep, ResourceRequest, Room
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.sources import queries as sources_queries
from boucle.foundation.core import clock, http_errors
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past
from boucle.foundation.territories.models import Territory

MAX_UNDELIVERED = timedelta(minutes=2)  # after this delay, staff are told to phone the other site
UNANSWERED = Q(is_incoming=True, state=Kind.ASKED)
NEEDS_READING = UNANSWERED | Q(unread_since__isnull=False)


def find_by_key(slug: str, key: str) -> NeighbourSite | None:
    sites = NeighbourSite.objects.filter(territory__slug=slug, is_on=True).defer("datasets")
    return next((site for site in sites if constant_time_compare(site.key, key)), None)


def list_alerts(sites: list[NeighbourSite]) -> list[sources_queries.LocalizedAlert]:
    """List the sites' real alerts in force, including those that do not reach our territory."""
    alerts = ExternalAlert.objects.filter(source__neighbour_site__in=sites, is_over=False, status=CapStatus.ACTUAL)
    current = alerts.filter(expires_at__gt=clock.now()).select_related("source")
    return [sources_queries.localize_alert(alert) for alert in current if alert.texts]


def select_requests(territory: Territory, room: Room | None) -> QuerySet[ResourceRequest]:
    """Select a territory's resource requests.

    With `room`, keep that room's requests and the requests that have no room yet. Never mix the requests of exercises
    with those of real crises.
    """
    requests = ResourceRequest.objects.filter(neighbour__territory=territory)
    if room is not None:
        requests = requests.filter(Q(room=room) | Q(room=None, is_exercise=is_exercise(room)))
    return requests.select_related("neighbour").defer("neighbour__datasets").prefetch_related("steps")


def list_next_kinds(request: ResourceRequest) -> list[Kind]:
    """Return the steps that this site may take next on a request, such as accepting or withdrawing it."""
    done = {step.kind for step in request.steps.all()}
    kinds = [Kind.ACCEPTED, Kind.REFUSED] if request.is_incoming and request.state == Kind.ASKED else []
    if Kind.ACCEPTED in done and Kind.RETURNED not in done:
        kinds.append(Kind.RETURNED)
    if not request.is_incoming and request.state in (Kind.ASKED, Kind.ACCEPTED):
        kinds.append(Kind.WITHDRAWN)
    return kinds


def describe(request: ResourceRequest) -> str:
    title = _("Request from %(site)s: %(name)s") if request.is_incoming else _("Request to %(site)s: %(name)s")
    title %= {"site": request.neighbour.name, "name": request.name}
    return f"[{_('EXERCISE')}] {title}" if request.is_exercise else title


def format_error(code: str) -> str:
    if code == "401":
        return _("The other site does not know our key: both sites must save the same one.")
    return _("The answer is not that of a Boucle site.") if code == "invalid" else http_errors.format_error(code)


def list_item_sources() -> list[ItemSource]:
    undelivered = RequestStep.objects.filter(next_at__isnull=False)
    requests = ResourceRequest.objects.filter(
        NEEDS_READING | Q(state=Kind.ACCEPTED) | Q(pk__in=undelivered.values("request"))
    )
    rows = requests.annotate(stuck_since=Min("steps__at", filter=Q(steps__next_at__isnull=False)))
    return [
        ItemSource(
            kind="resource_request",
            label=_("Requests between neighbouring sites"),
            rows=rows.select_related("neighbour__territory")
            .defer("neighbour__datasets")
            .order_by(Case(When(NEEDS_READING, then=0), default=1), "pk"),
            build=_build_item,
            territory_field="neighbour__territory",
            situation_field="room__situation",
            urgent=NEEDS_READING & Q(is_exercise=False),
            unattended=Q(pk__isnull=False),
        )
    ]


def _find_status(request: Any) -> tuple[str, datetime | None]:
    """Return what the request waits for, and when staff are notified of it."""
    if request.unread_since:
        is_refused = request.state == Kind.REFUSED
        return _("refused: look elsewhere") if is_refused else _("answered: read the conditions"), request.unread_since
    if request.stuck_since:
        return _("not delivered: phone the other site"), request.stuck_since + MAX_UNDELIVERED
    if request.state == Kind.ACCEPTED:
        return _("lent, not yet returned") if request.is_incoming else _("borrowed, to be returned"), None
    return _("waiting for our answer"), request.created_at


def _build_item(request: Any) -> OpenItem:
    status, due_at = _find_status(request)
    territory = request.neighbour.territory
    return OpenItem(
        key=f"resource_request:{request.pk}",
        title=describe(request),
        status=f"[{_('EXERCISE')}] {status}" if request.is_exercise else status,
        url=reverse("crisis:room_neighbour_sites", args=[request.room_id])
        if request.room_id
        else reverse("crisis:neighbour_sites", args=[territory.slug]),
        territory_id=territory.pk,
        situation_id=request.room_id,
        since=request.stuck_since or request.created_at,
        is_urgent=bool(request.unread_since or (request.is_incoming and request.state == Kind.ASKED))
        and not request.is_exercise,
        is_danger=False,
        unattended_since=if_past(due_at),
    )
