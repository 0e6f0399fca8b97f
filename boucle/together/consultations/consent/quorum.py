"""Count the people who responded at the objections step, since silence does not count as consent."""

from dataclasses import dataclass

from boucle.together.consultations import queries
from boucle.together.consultations.enums import ConsentStep, RemarkType
from boucle.together.consultations.models import Consultation, Participant, Version


@dataclass(frozen=True)
class ResponseCounts:
    """How many people responded at the objections step, out of `panel` invited. `needed` is the quorum, or 0."""

    responded: int
    panel: int
    needed: int

    @property
    def is_enough(self) -> bool:
        return self.responded >= self.needed

    @property
    def silent(self) -> int:
        return max(0, self.panel - self.responded)


def count_responses(consultation: Consultation) -> ResponseCounts:
    version = consultation.versions.last()
    if version is None:
        return ResponseCounts(0, 0, 0)
    no_objection = set(
        consultation.remarks.filter(type=RemarkType.HARMLESS, text=str(version.number)).values_list(
            "participant", flat=True
        )
    )
    objecting = set(consultation.objections.filter(version=version).values_list("participant", flat=True))
    people = queries.count_electorate(consultation)
    return ResponseCounts(len(no_objection | objecting), people, queries.compute_quorum(consultation, 0, people).needed)


def has_responded(participant: Participant, version: Version) -> bool:
    no_objection = participant.remarks.filter(type=RemarkType.HARMLESS, text=str(version.number))
    return no_objection.exists() or participant.objections.filter(version=version).exists()


def has_declared_no_objection(participant: Participant) -> bool:
    version = participant.consultation.versions.last()
    if version is None or participant.consultation.step != ConsentStep.OBJECT:
        return False
    return participant.remarks.filter(type=RemarkType.HARMLESS, text=str(version.number)).exists()
