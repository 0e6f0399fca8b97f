"""The town's contacts on its map of actors. The map reads a service's number there, and never a holder's own."""

from django.db.models import QuerySet

from boucle.before.town.models import Person
from boucle.before.town.records.queries import select_records
from boucle.foundation.actors.models import Stakeholder
from boucle.foundation.core import text
from boucle.foundation.territories.models import Territory

MAX_PHONE_LENGTH = 30  # of `Person.public_phone`; several numbers stay on the actor


def select_contacts(territory: Territory) -> QuerySet[Person]:
    return select_records(Person, territory).filter(stands_in_for=None)


def format_name(person: Person) -> str:
    return ", ".join(dict.fromkeys(filter(None, (person.function, person.organisation))))[:120]


def link_contact(actor: Stakeholder, person: Person | None) -> None:
    """Link an actor to `person`, or to the contact of that name. An organisation that has none becomes one."""
    if actor.contacts.exists():
        return
    unlinked = select_contacts(actor.territory).filter(actor=None)
    person = person or next((each for each in unlinked if is_namesake(actor, each)), None)
    if person:
        unlinked.filter(pk=person.pk).update(actor=actor)
    elif not actor.is_person:
        phone = actor.phone if len(actor.phone) <= MAX_PHONE_LENGTH else ""
        Person.objects.create(town=actor.territory, function=actor.name, public_phone=phone, actor=actor)
        Stakeholder.objects.filter(pk=actor.pk, phone=phone).update(phone="")


def is_namesake(actor: Stakeholder, person: Person) -> bool:
    return text.fold(actor.name) == text.fold(format_name(person))
