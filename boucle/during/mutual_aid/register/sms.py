"""Recognise the sender of an SMS in the register of vulnerable people."""

from boucle.during.mutual_aid.enums import Access
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions
from boucle.foundation.core import phones
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def identify_sender(*, number: str, territory: Territory) -> RegisteredPerson | None:
    """Return the registered person who has this number, and log the access."""
    people = RegisteredPerson.objects.filter(
        territories_queries.match_within([territory.pk]), phone_keys__key=phones.get_index_key(number)
    )
    ids = [
        pk
        for pk, written in people.values_list("pk", "phones")
        for each in written
        if phones.is_same_number(each, number, territory.country)
    ]
    found = list(people.filter(pk__in=ids).select_related("contact", "territory"))
    for person in found:
        actions.log_access(territory=person.territory, user=None, action=Access.VIEW, contacts=[person.contact])
    return found[0] if found else None
