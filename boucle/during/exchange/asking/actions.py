"""A need comes in: by its author, or by an agent who has them on the telephone."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from boucle.during.exchange.actions import flag_need
from boucle.during.exchange.deciding.queries import is_unfollowed
from boucle.during.exchange.enums import OPEN
from boucle.during.exchange.matching.actions import ask_best_neighbour
from boucle.during.exchange.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.messages import actions as messages
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.models import Territory


def take_need(
    *,
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle.ContactDetails,
    user: User | None = None,
    is_by_agent: bool = False,
    form_key: UUID | None = None,
    follow: Callable[[str], str],
) -> lifecycle.Proposed:
    """The same words of the same person, still open, are the same need: it is given back. `follow`: the path of the
    private page for a secret."""
    known = find_same_need(content["text"], contact)
    if known is not None:
        return lifecycle.Proposed(known.contribution, "", False)
    made = lifecycle.propose(
        kind="need",
        territory=territory,
        content=content,
        by=rules.By(user=user),
        situation=situations.current(territory),
        contact=contact,
        origin=Origin.STAFF if is_by_agent else Origin.FORM,
        form_key=form_key,
    )
    if made.is_new and detector.may_be_in_danger(content["text"]):
        flag_need(need=made.contribution.need, text=content["text"])
    if made.is_new and contact.email:
        messages.send_receipt(contribution=made.contribution, path=follow(made.secret))
    if made.is_new and not is_by_agent and is_unfollowed(made.contribution.need):
        ask_best_neighbour(made.contribution.need)
    return made


def find_same_need(text: str, contact: lifecycle.ContactDetails) -> Need | None:
    needs = Need.objects.filter(
        stage__in=OPEN, contribution__text=text, contribution__state__in=(State.PROPOSED, State.PUBLISHED)
    ).select_related("contribution")
    for name in ("phone", "email"):
        value = getattr(contact, name)
        found = needs.filter(**{f"contribution__contacts__{name}": value}).first() if value else None
        if found is not None:
            return found
    return None
