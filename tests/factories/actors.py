"""Actors for tests, all through the actions."""

import uuid
from typing import Any

from boucle.foundation.actors.actions import meetings, submission, ties
from boucle.foundation.actors.models import Actor, Meeting, Tie
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import contributions


def place(name: str = "Bron") -> Territory:
    """An open commune."""
    return territories_actions.open_territory(territory=contributions.commune(name))


def create_actor(
    name: str = "Régie des eaux",
    state: State = State.PUBLISHED,
    *,
    territory: Territory | None = None,
    email: str = "",
    **changes: Any,
) -> tuple[Actor, str]:
    """An actor in a state, with the secret of their private link; an invented e-mail unless one is given."""
    here = territory or place()
    details = lifecycle_actions.ContactDetails(email=email or f"{uuid.uuid4().hex[:8]}@acteurs.example")
    content = contributions.content(here, "actor", title=name, address="", **changes)
    proposed = submission.submit_actor(territory=here, content=content, by=rules.ANONYMOUS, contact=details)
    contributions.advance_to_state(proposed.contribution, state, rules.Principal(secret=proposed.secret))
    return find(proposed.contribution.pk), proposed.secret


def actor(name: str = "Régie des eaux", state: State = State.PUBLISHED, **options: Any) -> Actor:
    return create_actor(name, state, **options)[0]


def researcher(name: str = "Équipe Eaux et sociétés", **options: Any) -> tuple[Actor, str]:
    """Seeks water, knows health."""
    wanted = {"role": "researcher", "seeks_themes": ["eau"], "knows_themes": ["soins"], "knows": "La santé publique."}
    return create_actor(name, **(wanted | options))


def practitioner(name: str = "Régie des eaux", **options: Any) -> tuple[Actor, str]:
    """Offers water."""
    return create_actor(
        name, **({"role": "practitioner", "offers_themes": ["eau"], "offers": "Un réservoir."} | options)
    )


def find(pk: int) -> Actor:
    return Actor.objects.select_related("contribution__territory").get(pk=pk)


def theme(slug: str) -> Theme:
    return contributions.theme(slug)


def tied(one: tuple[Actor, str], other: Actor, theme: Theme | None = None) -> Tie:
    """A tie that both have confirmed."""
    return ties.accept_tie(tie=asked_tie(one, other, theme))


def asked_tie(one: tuple[Actor, str], other: Actor, theme: Theme | None = None) -> Tie:
    actor, secret = one
    by = rules.Principal(secret=secret)
    return ties.request_tie(asker=actor, asked=other, by=by, answer=lambda key: f"/tie/{key}/", theme=theme)


def asked_meeting(one: tuple[Actor, str], other: Actor, words: str = "Bonjour.", **options: Any) -> Meeting:
    actor, secret = one
    return meetings.request_meeting(
        asker=actor,
        asked=other,
        words=words,
        by=rules.Principal(secret=secret),
        form_key=options.get("form_key") or uuid.uuid4(),
        answer=lambda key: f"/meeting/{key}/",
    )
