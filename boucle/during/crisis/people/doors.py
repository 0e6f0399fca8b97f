"""A team's doors, each with the emergencies that were reported at its address."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime

from django.db.models import Q
from django.db.models.functions import Coalesce
from django.utils.text import Truncator

from boucle.during.cases import engine
from boucle.during.cases.engine import mentions
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message
from boucle.during.crisis.people.display import Row
from boucle.during.mutual_aid.models import Need
from boucle.foundation.personal_data.engine import MASK

MAX_TEXTS, MAX_TEXT_LENGTH = 3, 300


@dataclass
class Door:
    row: Row
    residents: list[Case] = field(default_factory=list)  # the other cases at this address
    words: list[tuple[datetime, str]] = field(default_factory=list)  # what was reported, oldest first

    @property
    def unnamed(self) -> list[Case]:
        """Those who are known only by this address. They have no line of their own, and get the door's mark."""
        return [each for each in self.residents if not (each.name or each.phones)]

    @property
    def emergencies(self) -> list[Row]:
        """The emergencies that somebody reported, as opposed to those that the order presumes."""
        cases = (self.row.case, *self.residents)
        reported = [each for each in cases if each.source != StatusSource.ORDER or each in self.unnamed]
        return [Row(each) for each in reported if each.status in engine.EMERGENCIES]

    @property
    def shown(self) -> Row:
        """The row whose status is the door's."""
        waiting = [row for row in map(Row, self.unnamed) if row.is_open]
        return (self.emergencies or waiting or [self.row])[0]

    @property
    def is_open(self) -> bool:
        return self.shown.is_open


def list_doors(cases: Sequence[Case]) -> list[Door]:
    """Build the doors of these rows of `queries.select_doors`, in order."""
    doors = [Door(Row(case)) for case in cases]
    houses = defaultdict(list)
    for door in doors:
        if door.row.is_address and door.row.case.number and not door.row.case.name:
            houses[door.row.case.street, door.row.case.number].append(door)
    for case in cases:
        if case.kind in (CaseKind.PERSON, CaseKind.HOUSEHOLD) and (found := houses.get((case.street, case.number))):
            exact = (each for each in found if mentions.has_same_address(each.row.case.address, case.address))
            next(exact, found[0]).residents.append(case)  # "9" and "9 bis" have one number
    words = _load_words({row.case.pk for door in doors for row in door.emergencies})
    for door in doors:
        door.words = sorted(each for row in door.emergencies for each in words[row.case.pk])[-MAX_TEXTS:]
    folded = {case.pk for door in doors for case in door.unnamed}
    return [door for door in doors if door.row.case.pk not in folded]


def _load_words(case_ids: set[int]) -> dict[int, list[tuple[datetime, str]]]:
    words: dict[int, list[tuple[datetime, str]]] = defaultdict(list)
    if not case_ids:
        return words
    is_theirs, root = Q(case__in=case_ids) | Q(case__merged_into__in=case_ids), Coalesce("case__merged_into", "case")
    messages = Message.objects.filter(is_theirs, case__updates__status__in=engine.EMERGENCIES)
    messages = messages.exclude(Q(text=MASK) | Q(origin=Origin.LOG)).distinct()
    requests = Need.objects.filter(is_theirs, urgent_since__isnull=False)
    for pk, at, text in [
        *messages.values_list(root, "said_at", "text"),
        *requests.values_list(root, "urgent_since", "contribution__text"),
    ]:
        words[pk].append((at, Truncator(text).chars(MAX_TEXT_LENGTH)))
    return words
