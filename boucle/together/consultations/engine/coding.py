"""Inter-coder agreement on open answers.

An answer may carry several codes, so each code is treated as a separate yes/no decision. Only answers that at least two
coders read are counted. An unread answer is missing data, whereas an answer read and left uncoded counts as "no".
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from boucle.together.consultations.engine import agreement

CodesByAnswer = Mapping[str, Collection[str]]  # an answer that was read but not coded has an empty collection


@dataclass(frozen=True)
class CodeAgreement:
    name: str
    answers: int  # read by at least two coders
    uses: dict[str, int]  # how many of those answers each coder gave this code
    percent: float | None  # share of agreeing coder pairs, 0 to 1; None without such answers
    kappa: float | None  # Cohen's; None unless there are exactly two coders and some variation
    alpha: float | None  # Krippendorff's, nominal; None without variation


@dataclass(frozen=True)
class CodingAgreement:
    coders: tuple[str, ...]
    answers: int
    codes: tuple[CodeAgreement, ...]  # by name
    percent: float | None  # over all codes: each (code, answer) pair is one decision
    alpha: float | None


def compare(readings: Mapping[str, CodesByAnswer], codebook: Collection[str] = ()) -> CodingAgreement:
    """Return the coders' agreement, overall and for each code.

    `readings` maps each coder to their codes by answer. A statistic is None if it is undefined, for example with a
    single coder.
    """
    coders = tuple(sorted(readings))
    answers = _list_double_coded(readings)
    names = sorted(
        set(codebook) | {code for coder in coders for answer in answers for code in readings[coder].get(answer, ())}
    )
    decisions = {name: [_list_decisions(readings, coders, answer, name) for answer in answers] for name in names}
    all_units = [unit for units in decisions.values() for unit in units]
    return CodingAgreement(
        coders=coders,
        answers=len(answers),
        codes=tuple(_compute_code_agreement(name, coders, units) for name, units in decisions.items()),
        percent=agreement.percent_agreement(all_units),
        alpha=agreement.krippendorff(all_units),
    )


def _list_double_coded(readings: Mapping[str, CodesByAnswer]) -> list[str]:
    all_answers = sorted({answer for reading in readings.values() for answer in reading})
    return [answer for answer in all_answers if sum(answer in reading for reading in readings.values()) > 1]


def _list_decisions(
    readings: Mapping[str, CodesByAnswer], coders: Sequence[str], answer: str, name: str
) -> list[bool | None]:
    return [name in readings[coder][answer] if answer in readings[coder] else None for coder in coders]


def _compute_code_agreement(name: str, coders: Sequence[str], units: Sequence[Sequence[bool | None]]) -> CodeAgreement:
    uses = {coder: sum(bool(unit[index]) for unit in units) for index, coder in enumerate(coders)}
    columns = [[int(bool(unit[index])) for unit in units] for index in range(len(coders))]
    return CodeAgreement(
        name=name,
        answers=len(units),
        uses=uses,
        percent=agreement.percent_agreement(units),
        kappa=agreement.kappa(columns[0], columns[1]) if len(coders) == 2 else None,
        alpha=agreement.krippendorff(units),
    )
