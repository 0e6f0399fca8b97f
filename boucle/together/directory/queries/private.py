"""Data for the private page of an actor (a person or organisation): profile, partners, meetings and suggestions."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.commons.search.lists import pagination, parser, projection
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Meeting, Tie
from boucle.foundation.actors.queries import lookups, requests, suggestions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory
from boucle.together.directory.queries import detail
from boucle.together.directory.queries.listing import ProfileFacet

RESTORABLE_STATES = frozenset({State.WITHDRAWN, State.ARCHIVED})
# Declined and expired requests look the same, so that nobody has to justify declining.
STATUS_LABELS = {
    RequestStatus.ASKED: _("awaiting a reply"),
    RequestStatus.ACCEPTED: _("introduction accepted"),
    RequestStatus.DECLINED: _("nothing came of it"),
    RequestStatus.EXPIRED: _("nothing came of it"),
    RequestStatus.ENDED: _("ended"),
}


@dataclass(frozen=True)
class RequestSummary:
    row: Any
    other: Actor
    is_mine: bool
    status_label: Any  # lazy translation
    is_pending: bool


@dataclass(frozen=True)
class PrivatePage:
    sides: list[ProfileFacet]
    ties: list[RequestSummary]
    meetings: list[RequestSummary]
    suggestions: list[suggestions.Suggestion]
    has_email: bool


def load_private_page(actor: Actor) -> PrivatePage:
    is_public = actor.contribution.is_public
    return PrivatePage(
        detail.list_knows_seeks_offers(actor),
        [
            _summarize_request(tie, actor)
            for tie in requests.list_requests(Tie, actor)
            if tie.answer in {RequestStatus.ASKED, RequestStatus.ACCEPTED}
        ],
        [_summarize_request(meeting, actor) for meeting in requests.list_requests(Meeting, actor)],
        suggestions.list_suggestions(actor) if is_public else [],
        bool(lookups.find_actor_email(actor)),
    )


def _summarize_request(row: Any, actor: Actor) -> RequestSummary:
    is_mine = row.asker_id == actor.pk
    answer = RequestStatus(row.answer)
    return RequestSummary(
        row, row.asked if is_mine else row.asker, is_mine, STATUS_LABELS[answer], answer == RequestStatus.ASKED
    )


def search_other_actors(actor: Actor, territory: Territory, q: str) -> list[projection.ListRow]:
    search_filter, _errors = parser.parse_filter({"q": q}, territory, "actor")
    return [row for row in pagination.get_page(search_filter).rows if row.id != actor.pk] if q else []
