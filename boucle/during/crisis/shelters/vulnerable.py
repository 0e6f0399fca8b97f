"""Match the register of vulnerable people with shelter registers.

A match on a name or phone number is only a hint: it never marks anybody as safe.
"""

from collections.abc import Iterable

from boucle.during.crisis.models import Stay
from boucle.during.crisis.shelters.queries import select_real_shelters
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import phones
from boucle.foundation.core.person_names import build_name_key
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting, match_within


def match_stays(
    people: Iterable[RegisteredPerson], stays: Iterable[Stay], country: str
) -> dict[RegisteredPerson, Stay]:
    """Map each person to a stay with the same name or phone number. People without one are left out."""
    index: dict[str, Stay] = {}
    for stay in stays:
        index |= dict.fromkeys(
            filter(None, [build_name_key(stay.name), *phones.list_numbers(stay.phone, country)]), stay
        )
    if not index:
        return {}
    matches = {}
    for person in people:
        keys = [build_name_key(person.contact.name), *(phones.to_e164(each, country) for each in person.phones)]
        if known := [key for key in keys if key in index]:
            matches[person] = index[known[0]]
    return matches


def find_current_stays(people: Iterable[RegisteredPerson], territory: Territory) -> dict[RegisteredPerson, Stay]:
    """Map each person who seems to be in a real shelter to their stay there.

    A group does not compare its people with the registers of a commune that keeps its names from it.
    """
    path = "shelter__room__situation__territory"
    is_withheld = match_within([territory.pk], path) & ~match_granting([territory.pk], GroupAccess.NAMES, path)
    stays = Stay.objects.filter(shelter__in=select_real_shelters(territory), left_at=None, is_superseded=False)
    return match_stays(people, stays.exclude(is_withheld).select_related("shelter"), territory.country)
