"""Who decides in a vote or a consent process, and with which quorum."""

from collections.abc import Iterable

from boucle.together.consultations.engine import decision, tally
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation


def count_electorate(consultation: Consultation) -> int:
    """Return the number on which the quorum is based: the panel or, in an open vote, the population concerned."""
    if consultation.electorate is not None:
        return consultation.electorate
    is_panel = consultation.access == Access.PANEL
    if consultation.method == Method.CONSENT:
        return consultation.panel.filter(left_on=None).count() if is_panel else 0
    if is_panel:
        return consultation.panel.filter(invited_on__isnull=False).count()
    return consultation.population or consultation.contribution.territory.population or 0


def compute_quorum(consultation: Consultation, people: int, size: int) -> tally.Quorum:
    percent = consultation.rule.get("quorum_share") or 0
    return decision.Electorate(size, percent, consultation.quorum or 0).check_quorum(people)


def judge(
    consultation: Consultation, choices: Iterable[str], size: int, *, is_blocked: bool = False
) -> decision.Decision:
    """Judge the ballots on one text. Without a panel, consensus is among those who answered."""
    # Results published before electorates were recorded keep their verdicts, which ignored silence.
    is_legacy = consultation.is_over and consultation.electorate is None
    asked = size if consultation.access == Access.PANEL and not is_legacy else 0
    return decision.judge(
        (decision.Answer(voter, choice) for voter, choice in enumerate(choices)),
        decision.Electorate(asked, quorum_number=compute_quorum(consultation, 0, size).needed),
        is_blocked=is_blocked and not is_legacy,
    )
