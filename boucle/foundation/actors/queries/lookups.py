"""Look up actors and their contact details."""

from collections.abc import Iterable

from django.db.models import QuerySet

from boucle.foundation.accounts.models import User
from boucle.foundation.actors.models import Actor
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def list_actors() -> QuerySet[Actor]:
    return Actor.objects.select_related(
        "contribution__territory", "contribution__theme", "contribution__situation", "contribution__merged_into"
    )


def list_public_actors() -> QuerySet[Actor]:
    return list_actors().filter(contribution__state=State.PUBLISHED, contribution__nature__in=PUBLIC_NATURES)


def find_by_reference(reference: str) -> Actor | None:
    return find_by_contribution(lifecycle_queries.find_by_reference(reference))


def find_by_contribution(contribution: Contribution | None) -> Actor | None:
    if contribution is None or contribution.kind != "actor":
        return None
    return list_actors().filter(pk=contribution.pk).first()


def list_user_actors(user: User | None) -> QuerySet[Actor]:
    return (
        list_public_actors().filter(contribution__author=user).order_by("pk")
        if user is not None
        else Actor.objects.none()
    )


def find_home_territory(contribution: Contribution) -> Territory:
    return territories_queries.find_group(contribution.territory)


def find_actor_contact(actor: Actor) -> Contact | None:
    contacts = actor.contribution.contacts.authors().with_email()
    return contacts.order_by("id").first()


def find_actor_email(actor: Actor) -> str:
    """Return the actor's email address, or "". Use it only for emails that the actor has consented to."""
    found = find_actor_contact(actor)
    if found is not None:
        return found.email
    user = actor.contribution.author
    return user.email if user is not None and user.is_active else ""


def map_public_actors(references: Iterable[str]) -> dict[str, Actor]:
    found = list_public_actors().filter(contribution__reference__in=[each for each in references if each])
    return {actor.contribution.reference: actor for actor in found}
