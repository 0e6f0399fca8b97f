"""Give an address one instruction, whatever the number of orders. No database access."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any

from boucle.foundation.territories.addresses.areas import Area, Verdict
from boucle.foundation.territories.addresses.values import Address, Precision

WITHOUT_BASE = (Precision.WRITTEN, Precision.UNKNOWN)


class Instruction(StrEnum):
    LEAVE = "leave"
    STAY = "stay"
    READY = "ready"
    UNSURE = "unsure"
    RETURN = "return"
    NONE = "none"


GRAVITY = (Instruction.LEAVE, Instruction.STAY, Instruction.READY)  # what an order may say, gravest first


@dataclass(frozen=True, eq=False)
class Order:
    key: str  # the same on the site and on its laptop
    instruction: Instruction
    area: Area
    started_at: datetime
    ended_at: datetime | None = None
    zone: Any = None  # its record, or else
    alert: Any = None  # the alert that tells whole communes to leave


@dataclass(frozen=True)
class Ruling:
    instruction: Instruction
    order: Order | None = None  # the gravest in force that surely holds the address
    possible: tuple[Order, ...] = ()  # the graver ones that may hold it, gravest first
    ended: Order | None = None  # the order that last ended there, or may have
    verdicts: Mapping[str, Verdict] = field(default_factory=dict)  # by key, for the orders that may hold it

    @property
    def orders(self) -> tuple[Order, ...]:
        """The orders that the household is told of."""
        return (*self.possible, self.order) if self.order else self.possible

    @property
    def may_have_to_leave(self) -> bool:
        return any(each.instruction == Instruction.LEAVE for each in self.orders)

    def is_inside(self, key: str) -> Verdict:
        """Say whether an order holds the address, even if a graver one decides."""
        return self.verdicts.get(key, False)


NO_ORDER = Ruling(Instruction.NONE)


class Orders:
    """The orders of a place. Those that ended before `returns_since` only make their streets known."""

    def __init__(self, orders: Iterable[Order], *, returns_since: datetime) -> None:
        self.all = sorted(orders, key=lambda each: (each.ended_at or each.started_at, -_rank(each)), reverse=True)
        in_force = (each for each in self.all if each.ended_at is None)
        self.in_force = sorted(in_force, key=_rank)
        self.ended = [each for each in self.all if each.ended_at and each.ended_at > returns_since]


def decide(address: Address, orders: Orders, dismissed: Collection[str] | None = None) -> Ruling:
    """`dismissed` is set once a member has said that they live outside. It has the keys of the orders of that time."""
    verdicts = _judge_each(address, orders, dismissed)
    if not verdicts:
        return NO_ORDER
    order = next((each for each in orders.in_force if verdicts.get(each.key)), None)
    limit = _rank(order) if order else len(GRAVITY)
    possible = tuple(each for each in orders.in_force if each.key in verdicts and _rank(each) < limit)
    ends = [each for each in orders.ended if each.key in verdicts]
    ended = next((each for each in ends if verdicts[each.key]), ends[0] if ends else None)
    return Ruling(_name_instruction(order, possible), order, possible, ended, verdicts)


def _judge_each(address: Address, orders: Orders, dismissed: Collection[str] | None) -> dict[str, Verdict]:
    """A street that an order names is known to exist, so it is not one of the streets that another names."""
    is_known = address.precision in WITHOUT_BASE and any(each.area.names_street(address) for each in orders.all)
    verdicts: dict[str, Verdict] = {}
    for order in (*orders.in_force, *orders.ended):
        verdict = order.area.contains(address)
        if verdict is None and is_known and order.area.drawing is None and order.area.stretches:
            verdict = order.area.contains_by_name(address)
        is_dismissed = dismissed is not None and (verdict is None or order.key in dismissed)
        if verdict is not False and not is_dismissed:
            verdicts[order.key] = verdict
    return verdicts


def _name_instruction(order: Order | None, possible: tuple[Order, ...]) -> Instruction:
    if possible:
        return Instruction.UNSURE
    return order.instruction if order else Instruction.RETURN


def _rank(order: Order) -> int:
    return GRAVITY.index(order.instruction)
