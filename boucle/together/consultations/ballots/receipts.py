"""Ballot receipts. A receipt is a hash that proves that a ballot was counted, without revealing its content."""

import hashlib
from dataclasses import dataclass
from typing import Any

import orjson

from boucle.together.consultations.models import Ballot, Consultation


@dataclass(frozen=True)
class RoundReceipts:
    """A round's receipts, sorted by value so that the order reveals nothing."""

    number: int
    receipts: list[str]


def list_receipts(consultation: Consultation) -> list[RoundReceipts]:
    ballots = Ballot.objects.filter(round__consultation=consultation, is_sent=True).order_by("round__number", "receipt")
    by_round: dict[int, list[str]] = {}
    for number, receipt in ballots.values_list("round__number", "receipt"):
        by_round.setdefault(number, []).append(receipt)
    return [RoundReceipts(number, receipts) for number, receipts in by_round.items()]


def compute_receipt(salt: str, answers: dict[int, Any]) -> str:
    """Return the SHA-256 of the salt followed by the answers as sorted JSON. `answers` is keyed by item number."""
    return hashlib.sha256(salt.encode() + _serialize_canonical(answers)).hexdigest()


def _serialize_canonical(answers: dict[int, Any]) -> bytes:
    return orjson.dumps({str(number): value for number, value in answers.items()}, option=orjson.OPT_SORT_KEYS)


def get_canonical_answers(ballot: Ballot) -> str:
    """Return the ballot's answers as the exact text that is hashed into its receipt."""
    return _serialize_canonical(
        {answer.item.number: answer.value for answer in ballot.answers.select_related("item")}
    ).decode()
