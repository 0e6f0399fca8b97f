"""How a party is named and coloured on a page, and which statuses its buttons offer."""

from dataclasses import dataclass
from typing import Any

from django.utils.timesince import timesince
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import Party
from boucle.during.crisis.people import engine, queries
from boucle.foundation.core import clock

UNANSWERED = "unanswered"  # a button's value that is not a status
ICONS = {"person": "user-round", "household": "users", "site": "building-2", "address": "door-closed"}
EVACUATION_BUTTONS = ("warned", "left", "arrived", "transport", "refuses", "help", UNANSWERED)
RETURN_BUTTONS = ("warned", "well", "transport", "help", UNANSWERED)
ROUND_BUTTONS = ("well", "arrived", "help", UNANSWERED)
ALERT_BUTTONS = ("warned", "well", "help", UNANSWERED)


@dataclass(frozen=True)
class Row:
    party: Any  # a `Party` from `queries.select_all`

    @property
    def title(self) -> str:
        party = self.party
        number = _("Entry no. %(number)s") % {"number": party.pk}
        return str(party.name or party.address or party.phones.partition("\n")[0] or number)

    @property
    def status(self) -> str:
        party = self.party
        return f"{self.label} ({party.place})" if party.place and party.current == party.status else self.label

    @property
    def is_in_evacuated_shelter(self) -> bool:
        return (self.party.status, self.party.source) == (PartyStatus.TO_WARN, StatusSource.SHELTER)

    @property
    def label(self) -> str:
        if self.is_in_evacuated_shelter:
            return _("In a shelter to evacuate")
        party = self.party
        is_order = party.instruction and party.source in ("", StatusSource.ORDER)
        if party.current == PartyStatus.TO_WARN and (party.since or party.status_at) and not is_order:
            return _("News needed")
        return get_label(party.current, party.instruction)

    @property
    def age(self) -> str:
        return _("%(time)s ago") % {"time": timesince(self.party.status_at, clock.now(), depth=1)}

    @property
    def is_open(self) -> bool:
        return queries.is_open(self.party.current, self.party.instruction)

    @property
    def tone(self) -> str:
        if self.party.current in engine.EMERGENCIES:
            return "danger"
        return "warning" if self.is_open else "success" if self.party.current in engine.SAFE else "info"

    @property
    def icon(self) -> str:
        return ICONS[self.party.kind]

    @property
    def rival(self) -> str:
        return get_label(self.party.rival, self.party.instruction) if self.party.rival else ""

    @property
    def is_address(self) -> bool:
        return bool(self.party.kind == PartyKind.ADDRESS)

    @property
    def counts(self) -> dict[str, int]:
        """A site's people: `left`, which includes `arrived`, and `missing`."""
        shares = engine.split_site(self.party.headcount, self.party.status, self.party.counts)
        return {"left": shares["left"] + shares["arrived"], "arrived": shares["arrived"], "missing": shares["missing"]}


def get_label(status: str, instruction: str) -> str:
    if status == UNANSWERED:
        return _("No answer")
    if instruction == Instruction.RETURN and status in (PartyStatus.WARNED, PartyStatus.WELL):
        return _("Told they may go home") if status == PartyStatus.WARNED else _("Back home")
    if instruction == Instruction.RETURN and status == PartyStatus.TO_WARN:
        return _("To tell of the return")
    if instruction == Instruction.LEAVE and status == PartyStatus.WARNED:
        return _("Warned, still there")
    return str(PartyStatus(status).label)


def list_buttons(party: Party) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
    """Return the (value, label) of the usual outcomes, then those of the other statuses."""
    by_order = {Instruction.LEAVE.value: EVACUATION_BUTTONS, Instruction.RETURN.value: RETURN_BUTTONS}
    usual = by_order.get(party.instruction, ALERT_BUTTONS if party.subscriber_id else ROUND_BUTTONS)
    unfit = PartyStatus.WELL if party.is_evacuating else PartyStatus.REFUSES
    rare = [each for each in PartyStatus.values if each not in (*usual, unfit)]
    return (
        [(each, get_label(each, party.instruction)) for each in usual],
        [(each, get_label(each, party.instruction)) for each in rare],
    )
