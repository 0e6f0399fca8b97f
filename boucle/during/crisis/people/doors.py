"""A team's doors, each with the people who live there and the emergencies that were reported at its address."""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import Any

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.text import Truncator
from django.utils.translation import get_language_info
from django.utils.translation import gettext as _

from boucle.during.cases import engine, queries
from boucle.during.cases.enums import CaseInstruction, CaseKind, CaseOrigin, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import AlertSubscriber, Message
from boucle.during.crisis.people.display import UNANSWERED, Row, get_label
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core.text import fold
from boucle.foundation.open_items.queries import select_doubted_cases
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import display

STATUSES = CaseStatus.values  # gravest first
# Registers come from towns' spreadsheets, which say this only in their remarks. A match warns, and sets no state.
DEAFNESS = re.compile(r"\b(sourde?s?|surdite|malentendante?s?|deaf|doof|slechthorend|gehorlos|schwerhorig)\b")
MAX_TEXTS, MAX_TEXT_LENGTH = 3, 300
USUAL_MARKS = ("left", "warned", UNANSWERED)
RARE_MARKS = ("transport", "refuses", "help")
CHECK_MARKS, RARE_CHECK_MARKS = ("left", "well", UNANSWERED), ("help",)  # after the return, nobody is told to leave


@dataclass
class Door:
    row: Row
    residents: list[Case] = field(default_factory=list)  # the other cases at this address
    words: list[tuple[datetime, str]] = field(default_factory=list)  # what was reported, oldest first
    # The base lacks this house, so it has no case of its own to mark: `row` is only its first household.
    is_unlisted: bool = False
    hints: list[str] = field(default_factory=list)  # see `add_hints`
    doubted_ids: frozenset[int] = frozenset()  # see `find_doubted_ids`

    @property
    def is_street(self) -> bool:
        """Whether it stands for a whole street, whose houses no address base gives."""
        return self.row.case.origin == CaseOrigin.ADDRESS and not self.row.case.number

    @property
    def unnamed(self) -> list[Case]:
        """Those who are known only by this address. They have no line of their own, and get the door's mark."""
        return [] if self.is_unlisted else [each for each in self.residents if not (each.name or each.phones)]

    @cached_property
    def people(self) -> list[Case]:
        """The households and sites that are shown under the door."""
        if self.is_unlisted:
            return self.cases
        return [each for each in self.residents if each.name or each.phones]

    @cached_property
    def household(self) -> Case | None:
        """The door's only named household, which gets the door's mark. In a block of flats, each has its own."""
        people = self.people
        is_alone = len(people) == 1 and people[0].kind in (CaseKind.PERSON, CaseKind.HOUSEHOLD)
        return people[0] if is_alone else None

    @cached_property
    def flats(self) -> list[Door]:
        return [] if self.household else [Door(Row(each), doubted_ids=self.doubted_ids) for each in self.people]

    @property
    def cases(self) -> list[Case]:
        """The rows of the list of people that this line stands for."""
        return [self.row.case, *self.residents]

    @cached_property
    def title(self) -> str:
        case = self.row.case
        if self.is_unlisted:
            return str(case.location.line)
        name = _name_with_unit(self.household) if self.household else case.name
        return ", ".join(filter(None, [case.full_address or case.street, name]))

    @property
    def may_not_hear(self) -> bool:
        """Teams get this much of the remarks, or they would knock and leave."""
        return any(DEAFNESS.search(fold(each.remarks)) for each in self.cases if each.remarks)

    @property
    def may_need_help(self) -> bool:
        """Likewise, they learn that somebody who is still there may not manage alone, but not why."""
        waiting = (each for each in self.cases if each.is_fragile or each.remarks if Row(each).is_to_visit)
        return any(each.is_fragile or engine.CANNOT_LEAVE_ALONE.search(fold(each.remarks)) for each in waiting)

    @property
    def may_be_in_danger(self) -> bool:
        """A rescue already says more, but a lift does not."""
        is_to_rescue = any(row.case.status in engine.RESCUES for row in self.emergencies)
        return not is_to_rescue and any(each.pk in self.doubted_ids for each in self.cases)

    @property
    def has_own_warnings(self) -> bool:
        """In a block of flats each flat has its warnings, and the door only those of people without a flat."""
        is_doubted = self.row.case.pk in self.doubted_ids and not self.is_unlisted
        return not self.flats or bool(self.unnamed) or is_doubted

    @property
    def flat_title(self) -> str:
        return _name_with_unit(self.row.case) or self.row.title

    @property
    def settled_household(self) -> Row | None:
        """The household, if it is accounted for while its door is not: somebody else may still be inside."""
        row = Row(self.household) if self.household else None
        return row if row and self.is_open and not row.is_to_visit else None

    @cached_property
    def emergencies(self) -> list[Row]:
        """The emergencies that somebody reported, as opposed to those that the order presumes."""
        cases = (self.row.case, *self.residents)
        reported = [each for each in cases if each.source != StatusSource.ORDER or each in self.unnamed]
        return [Row(each) for each in reported if each.status in engine.EMERGENCIES]

    @cached_property
    def shown(self) -> Row:
        """The row whose status is the door's."""
        waiting = [row for row in map(Row, self.cases) if row.is_to_visit]
        waiting.sort(key=lambda row: STATUSES.index(row.case.current))
        return (self.emergencies or waiting or [self.row])[0]

    @property
    def is_open(self) -> bool:
        return self.shown.is_to_visit

    @property
    def usual_marks(self) -> list[tuple[str, str]]:
        return self._label(CHECK_MARKS if self._instruction == CaseInstruction.CHECK else USUAL_MARKS)

    @property
    def street_marks(self) -> list[tuple[str, str]]:
        """They must not be taken for the marks of one house."""
        return [(each, _("Every door: %(mark)s") % {"mark": label}) for each, label in self.usual_marks]

    @property
    def rare_marks(self) -> list[tuple[str, str]]:
        return self._label(RARE_CHECK_MARKS if self._instruction == CaseInstruction.CHECK else RARE_MARKS)

    @property
    def _instruction(self) -> str:
        return str(self.row.case.instruction)

    def _label(self, marks: Sequence[str]) -> list[tuple[str, str]]:
        return [(each, get_label(each)) for each in marks]


def list_doors(cases: Sequence[Case]) -> list[Door]:
    """Build the doors of these rows of `queries.select_doors`, in order."""
    doors = _group(cases)
    words = _load_words({row.case.pk for door in doors for row in door.emergencies})
    for door in doors:
        door.words = sorted(each for row in door.emergencies for each in words[row.case.pk])[-MAX_TEXTS:]
    return doors


def list_emergencies(situation: Situation, streets: list[str]) -> list[Door]:
    """Return the doors of these streets at which an emergency was reported, rescues before lifts.

    Those of a possible danger, which staff have yet to judge, come last.
    """
    doubted_ids = find_doubted_ids(situation.pk)
    cases = queries.select_doors(situation, streets)
    doors = list_doors(_list_neighbours(cases, queries.IN_EMERGENCY | Q(pk__in=doubted_ids)))
    for door in doors:
        door.doubted_ids = doubted_ids
    reported = [door for door in doors if door.emergencies]
    reported.sort(key=lambda door: min(engine.EMERGENCIES.index(row.case.status) for row in door.emergencies))
    return [*reported, *(door for door in doors if door.may_be_in_danger and not door.emergencies)]


def list_to_visit(situation: Situation, streets: list[str]) -> list[Door]:
    """Return the doors of `list_emergencies`, then the others of these streets that are still open."""
    emergencies = list_emergencies(situation, streets)
    above = {door.row.case for door in emergencies}
    doors = list_doors(list(queries.select_doors(situation, streets)))
    return [*emergencies, *(door for door in doors if door.is_open and door.row.case not in above)]


def find_doubted_ids(situation_id: int) -> frozenset[int]:
    """Return the ids of the cases that staff see as a possible danger."""
    return frozenset(select_doubted_cases(situation_id))


def add_hints(situation: Situation, doors: Sequence[Door]) -> None:
    """Say at each door or flat who pressed 1, whose SMS is unread, who was away, and who chose another language.

    It takes three queries, however many doors there are. Teams get neither the SMS's words, which may be about anybody,
    nor the reason for an absence, which may be a stay in hospital.
    """
    homes = [home for door in doors for home in door.flats or [door]]
    numbers = {number for home in homes for number in _list_numbers(home)}
    unread = _find_unread_senders(situation) if numbers else set()
    languages = _map_other_languages(situation, numbers)
    away_ids = _find_away_ids([case for home in homes for case in home.cases])
    for home in homes:
        own = _list_numbers(home)
        if any(each.pk in away_ids for each in home.cases):
            home.hints.append(_("Was not living at home at the last news: ask the crisis team."))
        if any((each.status, each.source) == (CaseStatus.WARNED, StatusSource.VOICE) for each in home.cases):
            home.hints.append(_("Heard the automatic call, and pressed 1."))
        if not unread.isdisjoint(own):
            home.hints.append(_("Sent an SMS that is still unread: ask the crisis team."))
        if names := sorted({languages[each] for each in own if each in languages}):
            home.hints.append(_("Language of their alerts: %(names)s.") % {"names": ", ".join(names)})


def list_streets(situation: Situation, names: list[str] | None = None) -> list[dict[str, Any]]:
    """As `queries.list_streets`, but a door and its people count once. `named` is the rest of `remaining`."""
    streets = {each["street"]: each for each in queries.list_streets(situation, names)}
    cases = queries.select_doors(situation, list(streets))
    for door in _group(_list_neighbours(cases, ~Q(queries.IS_ADDRESS, name=""))):
        street = streets[door.row.case.street]
        rows = list(map(Row, door.cases))
        street["doors"] -= len(rows) - 1
        street["remaining"] -= max(sum(row.is_to_visit for row in rows) - 1, 0)
    return [each | {"named": max(each["remaining"] - each["unchecked"], 0)} for each in streets.values()]


def _list_numbers(door: Door) -> list[str]:
    return [number for case in door.cases for number in case.phones.splitlines()]


def _find_away_ids(cases: Sequence[Case]) -> set[int]:
    """Find those of whom the order noted an earlier crisis's absence, and of whom there has been no news since."""
    unheard = [each.pk for each in cases if each.name and each.source in ("", StatusSource.ORDER)]
    notes = StatusUpdate.objects.filter(case__in=unheard, source=StatusSource.ORDER, status="", is_notified=None)
    return set(notes.values_list("case", flat=True))


def _find_unread_senders(situation: Situation) -> set[str]:
    """An SMS has no case until a member has read it, so only its number leads to a door."""
    unread = Message.objects.filter(room=situation.pk, origin=Origin.SMS, is_unread=True, signal__ended_at=None)
    return set(filter(None, unread.order_by().values_list("contact__phone", flat=True)))


def _map_other_languages(situation: Situation, numbers: set[str]) -> dict[str, str]:
    """Name each language in the team's own, since a team may not read its script."""
    others = set(phrases.load_phrases()["languages"]) - {situation.territory.languages[0]}
    subscribers = AlertSubscriber.objects.filter(destination__in=numbers, language__in=others)
    chosen = subscribers.exclude(confirmed_at=None).values_list("destination", "language")
    return {number: str(get_language_info(code)["name_translated"]) for number, code in chosen}


def _list_neighbours(cases: QuerySet[Case], condition: Q) -> list[Case]:
    """Return the cases that have the street and number of one that meets `condition`. Most doors have none."""
    houses = set(cases.filter(condition).values_list("street", "number"))
    if not houses:
        return []
    near = cases.filter(street__in={house[0] for house in houses}, number__in={house[1] for house in houses})
    ids = [pk for pk, street, number in near.values_list("pk", "street", "number") if (street, number) in houses]
    return list(cases.filter(pk__in=ids))


def _group(cases: Sequence[Case]) -> list[Door]:
    houses: dict[object, list[Case]] = defaultdict(list)
    for case in cases:
        houses[(case.street, case.door) if case.door else case.pk].append(case)
    doors = []
    for there in houses.values():
        first, *others = sorted(there, key=lambda each: (each.origin != "address", each.pk))
        doors.append(Door(Row(first), others, is_unlisted=bool(others) and first.origin != "address"))
    return doors


def _name_with_unit(case: Case) -> str:
    """Name those who are still to be found at home, rather than those who are in a shelter."""
    names = queries.list_absent_names(case) or [case.name]
    return ", ".join(filter(None, [*names, display.describe_within_house(case.location)]))


def _load_words(case_ids: set[int]) -> dict[int, list[tuple[datetime, str]]]:
    words: dict[int, list[tuple[datetime, str]]] = defaultdict(list)
    if not case_ids:
        return words
    is_theirs = Q(case__in=case_ids) | Q(case__merged_into__in=case_ids)
    root = Coalesce("case__merged_into", "case")
    messages = Message.objects.filter(is_theirs, case__updates__status__in=engine.EMERGENCIES)
    messages = messages.exclude(Q(text=MASK) | Q(origin=Origin.LOG)).distinct()
    requests = Need.objects.filter(is_theirs, urgent_since__isnull=False)
    for pk, at, text in [
        *messages.values_list(root, "said_at", "text"),
        *requests.values_list(root, "urgent_since", "contribution__text"),
    ]:
        words[pk].append((at, Truncator(text).chars(MAX_TEXT_LENGTH)))
    return words
