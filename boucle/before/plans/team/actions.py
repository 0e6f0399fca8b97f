"""Suggest inviting the holders of a town's roles."""

from dataclasses import replace
from typing import Any

from boucle.before.plans.activation import recipients
from boucle.before.town.models import Role
from boucle.before.town.records import queries as records_queries
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.accounts.registry import Candidate
from boucle.foundation.core import identity
from boucle.foundation.core.identity import Identity
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory

MAX_CANDIDATES = 40
LEADERS = 2  # the mayor and the head of the crisis cell come first in the call order


def list_candidates(territory: Territory, reader: User | None) -> list[Candidate]:
    """Return the people who could be invited to create an account, in call order."""
    people = _list_named_people(territory)[:MAX_CANDIDATES]
    if reader and people:
        lifecycle_actions.log_contact_access(contacts=[each.contact for each in people if each.contact], reader=reader)
    found = []
    for index, each in enumerate(people):
        person = each.identify(territory.country)
        is_leader = (each.is_on_call_list and index < LEADERS) or each.stands_in_for_id in people[0].entry_ids
        found.append(
            Candidate(replace(person, phone=records_queries.pick_phone(person)), each.function, is_leader=is_leader)
        )
    return found


def copy_invited_email(*, invitation: Invitation, **kwargs: Any) -> None:
    """Copy an invitation's email address to the invitee's contact, if it has none."""
    invitee = Identity(invitation.name, invitation.phone, invitation.email, invitation.territory.country)
    people = _list_named_people(invitation.territory)
    for index in identity.pair([invitee], [each.identify(invitee.country) for each in people]).values():
        entries = Role.objects.filter(pk__in=people[index].entry_ids)
        Contact.objects.filter(pk__in=entries.values("contact"), email="").update(email=invitation.email)


def _list_named_people(town: Territory) -> list[recipients.ListedPerson]:
    return [each for each in recipients.list_town_people(town) if each.entry_ids and each.contact and each.contact.name]
