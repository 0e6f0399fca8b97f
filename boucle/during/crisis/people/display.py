"""How a case is named and coloured on a page, and which outcomes its form offers."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import prefetch_related_objects
from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases import engine, queries, tally
from boucle.during.cases.enums import CaseInstruction, CaseKind, CaseState, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.instructions.engine import Instruction, Ruling
from boucle.foundation.core import clock

UNANSWERED, DISPLACED, HABITABLE = "unanswered", "displaced", "habitable"  # outcomes that are not statuses
ICONS = {"person": "user-round", "household": "users", "site": "building-2", "address": "door-closed"}
ORIGINS = {
    "register": gettext_lazy("in the register"),
    "subscriber": gettext_lazy("alert subscriber"),
    "stay": gettext_lazy("shelter’s register"),
    "self": gettext_lazy("public form"),
}
EVACUATION_OUTCOMES = ("warned", "left", "arrived", "transport", "refuses", "help", UNANSWERED)
CHECK_OUTCOMES = ("well", "left", "missing", "help", UNANSWERED)
RETURN_OUTCOMES = ("warned", "well", DISPLACED, "transport", "help", UNANSWERED)
ROUND_OUTCOMES = ("well", "arrived", "help", UNANSWERED)
ALERT_OUTCOMES = ("warned", "well", "help", UNANSWERED)
CASUALTY_OUTCOMES = ("warned", DISPLACED, UNANSWERED)
AWAY_OUTCOMES = ("warned", "left", "arrived", "help", UNANSWERED)
PLAIN_STATUSES = (CaseStatus.HELP, CaseStatus.TRANSPORT, CaseStatus.TO_WARN)  # they add nothing to their state
TONES = {
    CaseState.RESCUE: "danger",
    CaseState.TRANSPORT: "warning",
    CaseState.TO_CONFIRM: "warning",
    CaseState.STAYS: "warning",
    CaseState.CASUALTY: "info",
    CaseState.SAFE: "success",
}
OTHER_LABELS = {
    UNANSWERED: gettext_lazy("No answer"),
    DISPLACED: gettext_lazy("Cannot return"),
    HABITABLE: gettext_lazy("Can return after all"),
}
INSTRUCTIONS_AT_HOME = {
    Instruction.LEAVE: CaseInstruction.LEAVE.label,
    Instruction.STAY: gettext_lazy("Must stay indoors"),
    Instruction.UNSURE: gettext_lazy("perhaps in the zone"),
}


@dataclass(frozen=True)
class Row:
    case: Any  # a `Case` from `queries.select_all`
    needs: str = ""  # see `timeline.build_rows`
    other_order: Instruction | None = None  # see `find_other_orders`
    may_be_in_danger: bool = False  # a guess, which staff have yet to judge

    @property
    def title(self) -> str:
        case = self.case
        number = _("Entry no. %(number)s") % {"number": case.pk}
        return str(case.name or case.full_address or case.phones.partition("\n")[0] or number)

    @property
    def heading(self) -> str:
        address = self.case.full_address.removeprefix(f"{self.title}, ")  # a site's address may start with its name
        return ", ".join(dict.fromkeys(filter(None, [self.title, address])))

    @property
    def origin(self) -> str:
        return str(ORIGINS.get(self.case.origin, ""))

    @property
    def state(self) -> str:
        """Nobody knows who lives behind a door, so an empty house makes nobody safe."""
        if not self.is_plain_door:
            return str(self.case.state.label)
        return _("Door to check") if self.is_open else _("Door checked")

    @property
    def label(self) -> str:
        """The state and its status, such as "To rescue, missing"."""
        return ", ".join(filter(None, [self.state, self._word]))

    @property
    def status(self) -> str:
        """The label, with where they are, or with how many of them are in each state."""
        return self.shares or f"{self.label} {self._place}".strip()

    @property
    def detail(self) -> str:
        """What follows a badge of the state."""
        return self.shares.removeprefix(self.state).lstrip(", ") or f"{self._word} {self._place}".strip()

    @property
    def shares(self) -> str:
        """How many are in each state, if they are not all in the same."""
        counts = tally.split_by_state(self.case) if self.case.counts else {}
        if len(counts) < 2:
            return ""
        labels = {state: str(state.label) for state in CaseState if state in counts}
        if self.case.state in labels:
            labels[self.case.state] = f"{self.label} {self._place}".strip()
        return " · ".join(format_share(label, counts[state]) for state, label in labels.items())

    @property
    def _word(self) -> str:
        status = self.case.current
        return "" if status in PLAIN_STATUSES else get_label(status).lower()

    @property
    def _place(self) -> str:
        case = self.case
        if not case.place or case.current != case.status:
            return ""
        sheltered = case.counts["arrived"] if case.counts else 0
        is_in_two_places = 0 < sheltered < case.headcount == case.counts["left"]
        if not is_in_two_places or case.status in engine.GRAVITY:
            return f"({case.place})"
        # A site's headcount does not say where its people have arrived.
        where = get_label(CaseStatus.ARRIVED).lower() if case.kind == CaseKind.SITE else _("in a shelter")
        places = (format_share(where, sheltered), format_share(case.place, case.headcount - sheltered))
        return f"({', '.join(places)})"

    @property
    def other_instruction(self) -> str:
        """What another order asks in place of the return. Those who are not known to have left may still be home."""
        if self.other_order is None:
            return ""
        if self.case.instruction == CaseInstruction.RETURN:
            return _("Must not go home yet")
        return str(INSTRUCTIONS_AT_HOME[self.other_order])

    @property
    def is_plain_door(self) -> bool:
        return self.is_address and self.case.status not in engine.GRAVITY

    @property
    def is_in_evacuated_shelter(self) -> bool:
        return (self.case.status, self.case.source) == (CaseStatus.TO_WARN, StatusSource.SHELTER)

    @property
    def is_to_notify(self) -> bool:
        """Of the return."""
        return bool(self.case.is_to_notify) and not self.is_emergency

    @property
    def is_emergency(self) -> bool:
        return self.case.status in engine.EMERGENCIES

    @property
    def has_news(self) -> bool:
        """A round only asks for news."""
        case = self.case
        return bool(case.status_at and case.source and case.source != StatusSource.ROUND)

    @property
    def age(self) -> str:
        if self.case.status_at is None:
            return ""
        if clock.now() - self.case.status_at < timedelta(minutes=1):
            return _("just now")
        return _("%(time)s ago") % {"time": timesince(self.case.status_at, clock.now(), depth=1)}

    @property
    def is_open(self) -> bool:
        return queries.is_open(self.case.current, self.case.instruction)

    @property
    def is_to_visit(self) -> bool:
        """Whether a team must knock at their home. As `queries.IS_IN_EVACUATED_SHELTER`, for the exception."""
        has_left = 0 < self.case.headcount <= self.case.evacuated
        return self.is_open and not (self.is_in_evacuated_shelter and has_left)

    @property
    def tone(self) -> str:
        return TONES[self.case.state]

    @property
    def icon(self) -> str:
        return ICONS[self.case.kind]

    @property
    def rival(self) -> str:
        return get_label(self.case.rival) if self.case.rival else ""

    @property
    def is_address(self) -> bool:
        return bool(self.case.kind == CaseKind.ADDRESS)

    @property
    def counts(self) -> dict[str, int]:
        """A site's people: `left`, which includes `arrived`, and `missing`."""
        shares = engine.split_site(self.case.headcount, self.case.status, self.case.counts)
        # Neither asking for news again nor evacuating their shelter brings anybody home.
        earlier = self.case.evacuated if self.case.status == CaseStatus.TO_WARN and not self.case.counts else 0
        exposed = (self.case.counts or {}).get("exposed", 0)
        left = max(shares["left"] + shares["arrived"] + exposed, earlier)
        return {"left": left, "arrived": shares["arrived"], "missing": shares["missing"]}


def find_other_orders(cases: Sequence[Case]) -> dict[Case, Instruction]:
    """Return the instruction of those whose evacuation is over, but whose home another order holds, or may."""
    lifted = [each for each in cases if each.instruction in (CaseInstruction.RETURN, CaseInstruction.CHECK)]
    prefetch_related_objects(lifted, "situation", "territory")
    orders = {each: instructions_queries.load_orders(each) for each in {case.situation for case in lifted}}
    answers = {case: instructions_queries.decide_case(case, orders[case.situation]) for case in lifted}
    return {case: answer.instruction for case, answer in answers.items() if _forbids_return(answer)}


def _forbids_return(answer: Ruling) -> bool:
    return any(each.instruction != Instruction.READY for each in answer.orders)


def format_share(label: object, count: object) -> str:
    return _("%(state)s: %(count)s") % {"state": label, "count": count}


def get_label(outcome: str) -> str:
    """Return the one wording of a status, or of another outcome."""
    return str(OTHER_LABELS[outcome] if outcome in OTHER_LABELS else CaseStatus(outcome).label)


def list_outcomes(case: Case) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
    """Return the (value, label) of the usual outcomes, then those of the other statuses."""
    by_order: dict[str, tuple[str, ...]] = {
        CaseInstruction.LEAVE: EVACUATION_OUTCOMES,
        CaseInstruction.CHECK: CHECK_OUTCOMES,
        CaseInstruction.RETURN: RETURN_OUTCOMES,
    }
    usual = by_order.get(case.instruction, ALERT_OUTCOMES if case.origin == "subscriber" else ROUND_OUTCOMES)
    if case.is_displaced and case.is_lifted:
        usual = AWAY_OUTCOMES
    elif case.is_lifted and case.status in engine.CASUALTIES:
        usual = CASUALTY_OUTCOMES
    unfit = CaseStatus.WELL if case.is_evacuating else CaseStatus.REFUSES
    others = [*CaseStatus.values, HABITABLE if case.is_displaced else DISPLACED]
    rare = [each for each in others if each not in (*usual, unfit)]
    return [(each, _label_outcome(case, each)) for each in usual], [(each, get_label(each)) for each in rare]


def _label_outcome(case: Case, outcome: str) -> str:
    """After the return, this outcome checks them out of their shelter and ends their follow-up, so it says so."""
    return _("At home and well") if outcome == CaseStatus.WELL and case.is_lifted else get_label(outcome)
