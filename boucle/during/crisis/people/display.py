"""How a case is named and coloured on a page, and which statuses its buttons offer."""

from dataclasses import dataclass
from typing import Any

from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases import engine, queries
from boucle.during.cases.enums import CaseKind, CaseStatus, Instruction, StatusSource
from boucle.during.cases.models import Case
from boucle.foundation.core import clock

UNANSWERED, DISPLACED, HABITABLE = "unanswered", "displaced", "habitable"  # buttons' values that are not statuses
ICONS = {"person": "user-round", "household": "users", "site": "building-2", "address": "door-closed"}
ORIGINS = {
    "register": gettext_lazy("in the register"),
    "subscriber": gettext_lazy("alert subscriber"),
    "stay": gettext_lazy("shelter’s register"),
    "self": gettext_lazy("their own form"),
}
EVACUATION_BUTTONS = ("warned", "left", "arrived", "transport", "refuses", "help", UNANSWERED)
CHECK_BUTTONS = ("well", "left", "missing", "help", UNANSWERED)
RETURN_BUTTONS = ("warned", "well", DISPLACED, "transport", "help", UNANSWERED)
ROUND_BUTTONS = ("well", "arrived", "help", UNANSWERED)
ALERT_BUTTONS = ("warned", "well", "help", UNANSWERED)
OTHER_LABELS = {
    UNANSWERED: gettext_lazy("No answer"),
    DISPLACED: gettext_lazy("Cannot return"),
    HABITABLE: gettext_lazy("Can return after all"),
}


@dataclass(frozen=True)
class Row:
    case: Any  # a `Case` from `queries.select_all`

    @property
    def title(self) -> str:
        case = self.case
        number = _("Entry no. %(number)s") % {"number": case.pk}
        return str(case.name or case.full_address or case.phones.partition("\n")[0] or number)

    @property
    def heading(self) -> str:
        return ", ".join(dict.fromkeys(filter(None, [self.title, self.case.full_address])))

    @property
    def origin(self) -> str:
        return str(ORIGINS.get(self.case.origin, ""))

    @property
    def status(self) -> str:
        case = self.case
        status = f"{self.label} ({case.place})" if case.place and case.current == case.status else self.label
        if not self.is_parted:
            return status
        counts = {"sheltered": case.counts["arrived"], "others": case.headcount - case.counts["arrived"]}
        return _("In a shelter: %(sheltered)d. Others (%(others)d): %(status)s") % (counts | {"status": status})

    @property
    def is_parted(self) -> bool:
        """Only some of a household are in a shelter, and its status is that of the others."""
        case = self.case
        return bool(case.kind != CaseKind.SITE and case.counts and case.counts["arrived"] < case.headcount)

    @property
    def is_in_evacuated_shelter(self) -> bool:
        return (self.case.status, self.case.source) == (CaseStatus.TO_WARN, StatusSource.SHELTER)

    @property
    def label(self) -> str:
        if self.is_in_evacuated_shelter:
            return _("In a shelter to evacuate")
        case = self.case
        if case.instruction == Instruction.CHECK and case.status in (CaseStatus.TO_WARN, CaseStatus.WARNED):
            return self._unchecked_label
        if case.status == CaseStatus.MISSING and case.kind == CaseKind.SITE and case.counts:
            return _("Missing: %(count)d") % {"count": self.counts["missing"]}
        if case.is_displaced and case.current == CaseStatus.WELL:
            return str(CaseStatus.WELL.label)
        if case.needs_visit and case.current == CaseStatus.TO_WARN and not case.is_evacuating:
            return _("Visit needed")
        is_order = case.instruction and case.source in ("", StatusSource.ORDER)
        if case.current == CaseStatus.TO_WARN and (case.since or case.status_at) and not is_order:
            return _("News needed")
        return get_label(case.current, case.instruction)

    @property
    def _unchecked_label(self) -> str:
        case = self.case
        if case.kind == CaseKind.SITE and case.counts:
            return _("Not found: %(count)d") % {"count": case.headcount - self.counts["left"]}
        if case.status == CaseStatus.WARNED:
            return _("Stayed, to check")
        return _("Door to check") if self.is_address else _("Departure not confirmed")

    @property
    def age(self) -> str:
        if self.case.status_at is None:
            return ""
        return _("%(time)s ago") % {"time": timesince(self.case.status_at, clock.now(), depth=1)}

    @property
    def is_open(self) -> bool:
        return queries.is_open(self.case.current, self.case.instruction)

    @property
    def tone(self) -> str:
        if self.case.current in engine.EMERGENCIES:
            return "danger"
        if self.is_open:
            return "warning"
        return "success" if self.case.current in engine.SAFE else "info"

    @property
    def icon(self) -> str:
        return ICONS[self.case.kind]

    @property
    def rival(self) -> str:
        return get_label(self.case.rival, self.case.instruction) if self.case.rival else ""

    @property
    def is_address(self) -> bool:
        return bool(self.case.kind == CaseKind.ADDRESS)

    @property
    def counts(self) -> dict[str, int]:
        """A site's people: `left`, which includes `arrived`, and `missing`."""
        shares = engine.split_site(self.case.headcount, self.case.status, self.case.counts)
        return {"left": shares["left"] + shares["arrived"], "arrived": shares["arrived"], "missing": shares["missing"]}


def get_label(status: str, instruction: str) -> str:
    if status in OTHER_LABELS:
        return str(OTHER_LABELS[status])
    if instruction == Instruction.CHECK and status == CaseStatus.WELL:
        return _("At home, safe and well")
    if instruction == Instruction.RETURN and status in (CaseStatus.WARNED, CaseStatus.WELL):
        return _("Told they may go home") if status == CaseStatus.WARNED else _("Back home")
    if instruction == Instruction.RETURN and status == CaseStatus.TO_WARN:
        return _("To tell of the return")
    if instruction == Instruction.LEAVE and status == CaseStatus.WARNED:
        return _("Warned, still there")
    return str(CaseStatus(status).label)


def list_buttons(case: Case) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
    """Return the (value, label) of the usual outcomes, then those of the other statuses."""
    by_order: dict[str, tuple[str, ...]] = {
        Instruction.LEAVE: EVACUATION_BUTTONS,
        Instruction.CHECK: CHECK_BUTTONS,
        Instruction.RETURN: RETURN_BUTTONS,
    }
    usual = by_order.get(case.instruction, ALERT_BUTTONS if case.origin == "subscriber" else ROUND_BUTTONS)
    instruction = case.instruction
    if case.is_displaced and case.is_lifted:  # nothing about them may say "home"
        usual = ROUND_BUTTONS
        instruction = ""
    unfit = CaseStatus.WELL if case.is_evacuating else CaseStatus.REFUSES
    others = [*CaseStatus.values, HABITABLE if case.is_displaced else DISPLACED]
    rare = [each for each in others if each not in (*usual, unfit)]
    return (
        [(each, get_label(each, instruction)) for each in usual],
        [(each, get_label(each, instruction)) for each in rare],
    )
