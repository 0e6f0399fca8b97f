"""Queries on ties: working relationships that two public actors have both confirmed."""

from django.db.models import Q, QuerySet

from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Tie
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_TIES = 500  # in a territory's network chart


def _list_public_ties() -> QuerySet[Tie]:
    rows = Tie.objects.filter(
        answer=RequestStatus.ACCEPTED,
        asker__contribution__state=State.PUBLISHED,
        asked__contribution__state=State.PUBLISHED,
    )
    return rows.select_related("asker__contribution__territory", "asked__contribution__territory", "theme")


def list_actor_ties(actor: Actor) -> list[Tie]:
    return list(_list_public_ties().filter(Q(asker=actor) | Q(asked=actor)).order_by("answered_at", "id"))


def list_territory_ties(place: Territory) -> list[Tie]:
    inside = territories_queries.list_descendant_ids(place)
    here = Q(asker__contribution__territory__in=inside) | Q(asked__contribution__territory__in=inside)
    return list(_list_public_ties().filter(here).order_by("answered_at", "id")[:MAX_TIES])


def get_other_actor(tie: Tie, actor: Actor) -> Actor:
    return tie.asked if tie.asker_id == actor.pk else tie.asker
