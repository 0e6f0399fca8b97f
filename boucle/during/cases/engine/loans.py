"""What a linked row added to the row that stands for its case, so that unlinking can take it back."""

from dataclasses import dataclass, field
from typing import Self

MAX_PHONES = 20
STORED_WORDS = {"gave_order": "order", "found_order": "ordered", "gave_address": "address", "gave_fragility": "fragile"}
PHONE_PREFIX = "phone"


@dataclass
class Loan:
    """It is stored in `Case.lent`. It holds no personal data, so erasure can leave it."""

    gave_order: bool = False
    found_order: bool = False  # the case was under an order of its own already
    gave_address: bool = False
    gave_fragility: bool = False
    phone_positions: list[int] = field(default_factory=list)  # among the row's own numbers

    @classmethod
    def parse(cls, stored: str) -> Self:
        words = stored.split()
        positions = [int(word.removeprefix(PHONE_PREFIX)) for word in words if word.startswith(PHONE_PREFIX)]
        return cls(**{name: word in words for name, word in STORED_WORDS.items()}, phone_positions=positions)

    def serialize(self) -> str:
        words = [word for name, word in STORED_WORDS.items() if getattr(self, name)]
        return " ".join([*words, *(f"{PHONE_PREFIX}{at}" for at in self.phone_positions)])
