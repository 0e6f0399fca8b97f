"""Query neighbouring sites and resource requests."""

from datetime import timedelta

from django.db.models import Case, Q, QuerySet, When
from django.urls import reverse
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import CapStatus
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.models import ExternalAlert, NeighbourSite, RequestStep, ResourceRequest, Room
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.sources import queries as sources_queries
from boucle.during.crisis.teams.stocks import match_in_play
from boucle.foundation.core import clock, http_errors
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting

UNANSWERED = Q(is_incoming=True, state=Kind.ASKED)
IS_OPEN = Q(state__in=(Kind.ASKED, Kind.ACCEPTED))
REFUSAL_SHOWN = timedelta(hours=2)  # to the group, which may find another lender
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

    With `room`, keep that room's requests, those that have no room yet, and what other crises left open. Never mix the
    requests of exercises with those of real crises.
    """
    requests = ResourceRequest.objects.filter(territory=territory)
    if room is not None:
        is_left = Q(room=None) if is_exercise(room) else Q(room=None) | IS_OPEN
        requests = requests.filter(Q(room=room) | (is_left & Q(is_exercise=is_exercise(room))))
    requests = requests.select_related("neighbour", "partner", "territory", "means", "refuge", "shelter")
    by_need = Case(When(NEEDS_READING, then=0), When(IS_OPEN, then=1), default=2)
    return requests.defer("neighbour__datasets").prefetch_related("steps").order_by(by_need, "-pk")


def select_sides(request: ResourceRequest) -> QuerySet[ResourceRequest]:
    """Select the rows of a request that this site holds."""
    return ResourceRequest.objects.filter(uid=request.uid, neighbour=request.neighbour_id).order_by("pk")


def select_group_requests(group: Territory, *, is_played: bool) -> QuerySet[ResourceRequest]:
    """Select the lender's row of each request that is open in a group, and of each that was refused lately."""
    is_inside = match_granting([group.pk], GroupAccess.FIGURES, "partner")
    refusals = RequestStep.objects.filter(kind=Kind.REFUSED, at__gt=clock.now() - REFUSAL_SHOWN)
    is_shown = IS_OPEN | Q(pk__in=refusals.values("request"))
    rows = ResourceRequest.objects.filter(is_inside, is_shown, match_in_play(), is_incoming=True, is_exercise=is_played)
    by_need = Case(When(state=Kind.ASKED, then=0), When(state=Kind.REFUSED, then=1), default=2)
    rows = rows.select_related("territory", "partner", "means", "refuge")
    return rows.prefetch_related("steps").order_by(by_need, "pk")


def is_unassigned(request: ResourceRequest) -> bool:
    """Return whether a group was asked for a kind of thing, and has yet to say whose."""
    is_waiting = request.is_incoming and request.state == Kind.ASKED and request.record is None
    return is_waiting and request.partner_id is not None and request.territory.level != Level.COMMUNE


def list_next_kinds(request: ResourceRequest) -> list[Kind]:
    """Return the steps that a row's holder may take next, such as accepting or withdrawing it."""
    done = {step.kind for step in request.steps.all()}
    kinds = []
    if request.is_incoming and request.state == Kind.ASKED:
        kinds = [Kind.REFUSED] if request.is_for_places and not request.refuge_id else [Kind.ACCEPTED, Kind.REFUSED]
    if Kind.ACCEPTED in done and Kind.RETURNED not in done:
        kinds.append(Kind.RETURNED)
    # Between two sites, a withdrawal may cross the acceptance. On one, what was lent can only be returned.
    withdrawable = (Kind.ASKED, Kind.ACCEPTED) if request.neighbour_id else (Kind.ASKED,)
    if not request.is_incoming and request.state in withdrawable:
        kinds.append(Kind.WITHDRAWN)
    return kinds


def build_url(request: ResourceRequest) -> str:
    if request.room_id:
        return reverse("crisis:room_neighbour_sites", args=[request.room_id])
    return reverse("crisis:neighbour_sites", args=[request.territory.slug])


def describe(request: ResourceRequest) -> str:
    title = _("Request from %(site)s: %(name)s") if request.is_incoming else _("Request to %(site)s: %(name)s")
    title %= {"site": request.party.name, "name": request.name}
    return f"[{_('EXERCISE')}] {title}" if request.is_exercise else title


def format_error(code: str) -> str:
    if code == "401":
        return _("The other site does not know our key: both sites must save the same one.")
    return _("The answer is not that of a Boucle site.") if code == "invalid" else http_errors.format_error(code)
