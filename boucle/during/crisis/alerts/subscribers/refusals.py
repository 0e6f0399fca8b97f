"""When a row of an imported list refuses alerts, apply that refusal to the other rows for the same person or number."""

from collections import defaultdict
from collections.abc import Sequence

from django.utils.translation import gettext as _

from boucle.during.crisis.alerts.subscribers.rows import Row
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import person_names, text

Listed = Sequence[tuple[ListedPerson, Row]]


class Refusals:
    """The refusals of alerts found in one imported file.

    `listed` holds the file's ordinary rows. `former` holds the people in a section of refusals or former entries, who
    must not be enrolled. Somebody else, such as a spouse, can still be enrolled with such a person's number.
    """

    def __init__(self, listed: Listed, former: Listed) -> None:
        self.sources = {each: person.source for person, row in listed for each in row.refused}
        self.people: dict[str, list[ListedPerson]] = defaultdict(list)  # by destination or address
        for person, row in [*((person, row) for person, row in listed if row.refusal), *former]:
            for key in _list_keys(row):
                self.people[key].append(person)

    def find_withdrawal(self, person: ListedPerson, row: Row) -> str:
        """Return the location in the file of another row in which this person refuses alerts, or ""."""
        others = (other for key in _list_keys(row) for other in self.people.get(key, ()))
        return next((other.source for other in others if person_names.is_same(other.name, person.name)), "")

    def remove_refused(self, row: Row) -> None:
        note = _("%(destination)s is left out, because of the refusal on %(source)s")
        refused = [each for each in row.destinations if each in self.sources]
        row.problems += [note % {"destination": each, "source": self.sources[each]} for each in refused]
        row.numbers = [each for each in row.numbers if each not in refused]
        row.emails = [each for each in row.emails if each not in refused]


def _list_keys(row: Row) -> list[str]:
    return list(filter(None, [*row.destinations, *row.refused, " ".join(text.tokenize(row.address))]))
