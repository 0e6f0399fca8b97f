"""Data of an actor's public page."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from boucle.foundation.actors.models import Actor, Tie
from boucle.foundation.actors.queries import ties
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.directory.queries import listing
from boucle.together.directory.queries.listing import ProfileFacet


@dataclass(frozen=True)
class Partner:
    tie: Tie
    actor: Actor


@dataclass(frozen=True)
class LinkedContribution:
    kind: Any  # lazy translation
    title: str
    url: str


@dataclass(frozen=True)
class ActorDetail:
    sides: list[ProfileFacet]
    partners: list[Partner]
    links: list[LinkedContribution]


def get_actor_detail(actor: Actor) -> ActorDetail:
    return ActorDetail(
        list_knows_seeks_offers(actor),
        [Partner(tie, ties.get_other_actor(tie, actor)) for tie in ties.list_actor_ties(actor)],
        _list_linked_contributions(actor.contribution),
    )


def list_knows_seeks_offers(actor: Actor) -> list[ProfileFacet]:
    return listing.list_profile_facets(actor, listing.group_theme_names_by_actor([actor.pk]).get(actor.pk, {}))


def _list_linked_contributions(contribution: Contribution) -> list[LinkedContribution]:
    linked_ids = [*contribution.links_out.values_list("target", flat=True)]
    linked_ids += contribution.links_in.values_list("source", flat=True)
    others = Contribution.objects.filter(pk__in=linked_ids, state=State.PUBLISHED).order_by("title", "pk")
    kinds = registry.KINDS
    return [
        LinkedContribution(
            kinds[other.kind].label, other.title, reverse(kinds[other.kind].url_name, args=[other.reference])
        )
        for other in others
        if other.kind in kinds and kinds[other.kind].url_name
    ]
