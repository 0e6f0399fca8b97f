"""The town's contacts on its map of actors. The map reads a service's number there, and never a holder's own."""

from django.db.models import QuerySet

from boucle.before.town.models import Role
from boucle.before.town.records.queries import select_records
from boucle.foundation.actors.models import Stakeholder
from boucle.foundation.core import text
from boucle.foundation.territories.models import Territory

MAX_PHONE_LENGTH = 30  # of `Person.public_phone`; several numbers stay on the actor


def select_contacts(territory: Territory) -> QuerySet[Role]:
    return select_records(Role, territory).filter(stands_in_for=None)


def format_name(person: Role) -> str:
    return ", ".join(dict.fromkeys(filter(None, (person.function, person.organisation))))[:120]


def is_namesake(actor: Stakeholder, person: Role) -> bool:
    return text.fold(actor.name) == text.fold(format_name(person))
