"""Apply a refusal in an imported list to the other rows about the same person or contact details."""

from collections import defaultdict
from collections.abc import Sequence

from django.utils.translation import gettext as _

from boucle.during.exchange.register import names
from boucle.during.exchange.register.parser import ListedPerson
from boucle.during.watch.subscribers.rows import Row
from boucle.foundation.core import text

Listed = Sequence[tuple[ListedPerson, Row]]


class Refusals:
    """The refusals found in one file.

    `former` holds the people whom the workbook lists as having left or died. They are not enrolled. Their phone
    numbers can still be enrolled for somebody else, such as a spouse.
    """

    def __init__(self, listed: Listed, former: Listed) -> None:
        self.sources = {each: person.source for person, row in listed for each in row.refused}
        self.people: dict[str, list[ListedPerson]] = defaultdict(list)  # by destination or address
        for person, row in [*((person, row) for person, row in listed if row.refusal), *former]:
            for key in _list_keys(row):
                self.people[key].append(person)

    def find_withdrawal(self, person: ListedPerson, row: Row) -> str:
        """Return where in the file another row says that this person refuses, or ""."""
        others = (other for key in _list_keys(row) for other in self.people.get(key, ()))
        return next((other.source for other in others if names.is_same(other.name, person.name)), "")

    def remove_refused(self, row: Row) -> None:
        note = _("%(destination)s is left out, because of the refusal on %(source)s")
        refused = [each for each in row.destinations if each in self.sources]
        row.problems += [note % {"destination": each, "source": self.sources[each]} for each in refused]
        row.numbers = [each for each in row.numbers if each not in refused]
        row.emails = [each for each in row.emails if each not in refused]


def _list_keys(row: Row) -> list[str]:
    return list(filter(None, [*row.destinations, *row.refused, " ".join(text.tokenize(row.address))]))
