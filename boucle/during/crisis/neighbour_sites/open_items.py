"""The open items of requests to neighbours, and of loans."""

from datetime import timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import RequestStepKind as Step
from boucle.during.crisis.models import RequestStep, ResourceRequest
from boucle.during.crisis.neighbour_sites import queries
from boucle.during.crisis.teams.stocks import match_in_play
from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.enums import Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

MAX_UNDELIVERED = timedelta(minutes=2)  # after this delay, staff are told to phone the other site


def list_kinds() -> list[ItemKind]:
    undelivered = RequestStep.objects.filter(request=OuterRef("pk"), next_at__isnull=False)
    stuck_since = Subquery(undelivered.order_by("at").values("at")[:1])
    requests = ResourceRequest.objects.select_related("neighbour", "partner", "territory").defer("neighbour__datasets")
    kind = ItemKind(
        name="resource_request",
        label=gettext_lazy("Requests and loans"),
        records=requests.annotate(stuck_since=stuck_since),
        is_open=(queries.NEEDS_READING | queries.IS_OPEN | Q(Exists(undelivered))) & match_in_play(),
        columns=name_columns(
            "territory room state is_incoming is_exercise created_at unread_since", stuck_since=stuck_since
        ),
        build=_build,
        describe=_describe,
        watches=[
            Watch(ResourceRequest),
            Watch(RequestStep, field="request"),
            # A lender's row follows the asker's, and its exercise.
            Watch(ResourceRequest, "partner", field="territory"),
            Watch(Situation, "room", changing="closed_at"),
            Watch(Situation, "partner", field="territory", changing="closed_at"),
        ],
    )
    return [kind]


def _is_unanswered(request: Any) -> bool:
    return bool(request.is_incoming and request.state == Step.ASKED)


def _find_attend_time(request: Any) -> Any:
    if request.unread_since:
        return request.unread_since
    if request.stuck_since:
        return request.stuck_since + MAX_UNDELIVERED
    return request.created_at if _is_unanswered(request) else None


def _build(request: Any) -> Facts:
    needs_reading = bool(request.unread_since) or _is_unanswered(request)
    return Facts(
        territory_id=request.territory,
        situation_id=request.room,
        tab=Tab.WAITING if needs_reading else Tab.ONGOING,
        since=request.stuck_since or request.created_at,
        attend_at=[_find_attend_time(request)],
        is_urgent=needs_reading and not request.is_exercise,
        is_danger=False,
    )


def _format_status(request: Any) -> str:
    if request.unread_since:
        return _("refused: look elsewhere") if request.state == Step.REFUSED else _("answered: read the conditions")
    if request.stuck_since:
        return _("not delivered: phone the other site")
    if request.state == Step.ACCEPTED and request.is_for_places:
        return _("shelter open")
    if request.state == Step.ACCEPTED:
        return _("lent, not yet returned") if request.is_incoming else _("borrowed, to be returned")
    return _("waiting for our answer") if request.is_incoming else _("no answer yet")


def _describe(request: Any) -> Words:
    status = _format_status(request)
    return Words(
        title=queries.describe(request),
        status=f"[{_('EXERCISE')}] {status}" if request.is_exercise else status,
        url=queries.build_url(request),
        is_assignable=False,
    )
