"""Recognise the sender of an SMS in the register of vulnerable people."""

import re

from boucle.during.exchange.actions import flag_callee_as_urgent
from boucle.during.exchange.enums import Access
from boucle.during.exchange.models import Callee, RegisteredPerson
from boucle.during.exchange.register import actions
from boucle.foundation.core import phones
from boucle.foundation.danger import detector
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def identify_sender(*, number: str, text: str, territory: Territory) -> RegisteredPerson | None:
    """Log the access. If the text may mean danger, their welfare calls become emergencies too."""
    people = RegisteredPerson.objects.filter(territories_queries.match_within([territory.pk]))
    ids = [
        pk
        for pk, written in people.values_list("pk", "phones")
        for each in written
        if number[-6:] in re.sub(r"\D", "", each) and phones.to_e164(each, territory.country) == number
    ]
    found = list(people.filter(pk__in=ids).select_related("contact", "territory"))
    for person in found:
        actions.log_access(territory=person.territory, user=None, action=Access.VIEW, contacts=[person.contact])
    if found and detector.may_be_in_danger(text):
        for callee in Callee.objects.filter(contact__registration__in=ids, campaign__ended_at=None):
            flag_callee_as_urgent(callee=callee)
    return found[0] if found else None
