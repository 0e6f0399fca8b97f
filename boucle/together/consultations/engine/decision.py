"""The rules by which a group decides on a text, in a workshop or a consultation.

- An answer counts only for the version of the text that its author read.
- An objection stands, whatever the version, until its author answers again.
- One person counts once, for their least favourable answer.
- Silence is not consent: consent needs the quorum, and consensus needs a yes from the whole electorate.
"""

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from boucle.together.consultations.engine import tally

DEFAULT_QUORUM_PERCENT = 50
CHOICES = (tally.NO, tally.ABSTAIN, tally.YES)  # least favourable first
CONSENSUS, CONSENT, OBJECTION, NO_QUORUM = "consensus", "consent", "objection", "no_quorum"


@dataclass(frozen=True)
class Answer:
    voter: Hashable
    choice: str
    version: int = 1


@dataclass(frozen=True)
class Electorate:
    """How many people are asked (0 if anybody may answer), and how many of them must answer."""

    size: int = 0
    quorum_percent: int = 0
    quorum_number: int = 0

    def check_quorum(self, answered: int) -> tally.Quorum:
        return tally.quorum(answered, self.size, share=Fraction(self.quorum_percent, 100), number=self.quorum_number)


@dataclass(frozen=True)
class Decision:
    answered: int
    electorate: int
    quorum: tally.Quorum
    compared: tally.Comparison
    is_objected: bool

    @property
    def outcome(self) -> str:
        """Consensus, consent, objection or no_quorum; empty without answers."""
        if self.is_objected:
            return OBJECTION
        if self.compared.consent.met:
            return CONSENSUS if self.compared.consensus.met else CONSENT
        return NO_QUORUM if self.answered else ""


def judge(answers: Iterable[Answer], electorate: Electorate, *, version: int = 1, is_blocked: bool = False) -> Decision:
    """Decide on one version of a text. `is_blocked` reports an objection that was upheld outside these answers."""
    standing = list_standing(answers)
    poll = tally.poll([one.choice for one in standing if one.version == version], CHOICES, electorate.size)
    size = max(electorate.size, len(standing))
    quorum = electorate.check_quorum(poll.cast)
    compared = tally.compare(poll, quorate=quorum)
    consent = compared.consent
    consensus = replace(compared.consensus, needed=size)
    is_objected = is_blocked or any(one.choice == tally.NO for one in standing)
    if is_objected:
        consent = _refuse(consent, "objected")
        consensus = _refuse(consensus, "objected")
    elif poll.cast < size:
        consensus = _refuse(consensus, "not_all")
    return Decision(poll.cast, size, quorum, tally.Comparison(consent, consensus, compared.majority), is_objected)


def list_standing(answers: Iterable[Answer]) -> list[Answer]:
    """Return each person's least favourable answer to the last version that they answered."""
    ordered = sorted(answers, key=lambda one: (one.version, -CHOICES.index(one.choice)))
    return list({one.voter: one for one in ordered}.values())


def merge_identities(answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers to keep, one per version, when their voters turn out to be one person.

    Neither identity lifts the other's objection, since whoever merges them may be mistaken.
    """
    objected = [one.version for one in list_standing(answers) if one.choice == tally.NO]
    ordered = sorted(answers, key=lambda one: -CHOICES.index(one.choice))
    return list({one.version: one for one in ordered if not objected or one.version <= max(objected)}.values())


def _refuse(verdict: tally.Verdict, reason: str) -> tally.Verdict:
    return replace(verdict, met=False, reason=reason) if verdict.met else verdict
