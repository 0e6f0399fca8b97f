"""Present a consent process: versions and diffs, questions, reactions, objections and the result."""

from collections import Counter
from dataclasses import dataclass

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext

from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart
from boucle.together.consultations import queries
from boucle.together.consultations.engine import pseudonyms, tally, word_diff
from boucle.together.consultations.enums import (
    AGREE,
    DISAGREE,
    PASS,
    ConsentStep,
    ItemType,
    ObjectionOutcome,
    RemarkType,
)
from boucle.together.consultations.models import Answer, Consultation, Objection, Participant, Remark, Version

TALLY_VALUES = {AGREE: tally.YES, DISAGREE: tally.NO, PASS: tally.ABSTAIN}


@dataclass(frozen=True)
class NumberedRemark:
    """A question, reaction or objection. `number` is its author's pseudonym, as in “Participant 3”."""

    row: Remark | Objection
    number: int
    is_mine: bool


@dataclass(frozen=True)
class VersionDiff:
    version: Version
    lines: list[list[word_diff.Segment]]


@dataclass(frozen=True)
class ProcessStep:
    step: ConsentStep
    is_done: bool
    is_current: bool


@dataclass(frozen=True)
class ProposalHistory:
    versions: list[VersionDiff]
    questions: list[NumberedRemark]
    reactions: list[NumberedRemark]
    objections: list[NumberedRemark]

    @property
    def current(self) -> Version | None:
        return self.versions[0].version if self.versions else None

    @property
    def open_objections(self) -> list[NumberedRemark]:
        return [remark for remark in self.objections if remark.row.outcome == ObjectionOutcome.RAISED]  # type: ignore[union-attr]  # all rows are objections


@dataclass(frozen=True)
class ConsentResult:
    """The final votes, judged by consent, consensus and majority.

    `upheld` counts the objections that block the proposal. `is_shown` is False if publishing the counts could identify
    voters.
    """

    compared: tally.Comparison
    answered: int
    upheld: int
    is_shown: bool

    @property
    def is_adopted(self) -> bool:
        return self.compared.consent.met and not self.upheld


def list_steps(consultation: Consultation) -> list[ProcessStep]:
    order = list(ConsentStep)
    now = order.index(ConsentStep(consultation.step or ConsentStep.CLARIFY))
    is_over = consultation.is_over
    is_open = consultation.opened_at is not None
    return [
        ProcessStep(step, is_over or (is_open and at < now), is_open and not is_over and at == now)
        for at, step in enumerate(order)
    ]


def load_proposal_history(consultation: Consultation, participant: Participant | None = None) -> ProposalHistory:
    shown_types = (RemarkType.QUESTION, RemarkType.REACTION)  # "no objection" remarks are counted, not shown
    remarks = list(Remark.objects.filter(consultation=consultation, type__in=shown_types).order_by("id"))
    objections = list(
        Objection.objects.filter(consultation=consultation).select_related("version", "resolved_in").order_by("id")
    )
    number_by_participant = _assign_pseudonym_numbers(consultation, [*remarks, *objections])

    def number_remarks(rows: list[Remark] | list[Objection]) -> list[NumberedRemark]:
        mine = participant.pk if participant else None
        numbered = [
            NumberedRemark(row, number_by_participant[str(row.participant_id)], row.participant_id == mine)
            for row in rows
        ]
        return sorted(numbered, key=lambda remark: (remark.number, remark.row.pk))

    return ProposalHistory(
        versions=_diff_versions(list(consultation.versions.order_by("number"))),
        questions=number_remarks([remark for remark in remarks if remark.type == RemarkType.QUESTION]),
        reactions=number_remarks([remark for remark in remarks if remark.type == RemarkType.REACTION]),
        objections=number_remarks(objections),
    )


def _assign_pseudonym_numbers(consultation: Consultation, rows: list[Remark | Objection]) -> dict[str, int]:
    """Map participant ids to pseudonym numbers.

    For the numbers to be stable, pass the remarks and then the objections, each oldest first.
    """
    salt = f"{consultation.contribution.uid}"
    return dict(pseudonyms.assign_pseudonyms(salt, (str(row.participant_id) for row in rows)))


def _diff_versions(versions: list[Version]) -> list[VersionDiff]:
    """Return each version with its diff from the previous one, newest first."""
    diffs = [
        VersionDiff(version, word_diff.diff_lines(versions[at - 1].text, version.text) if at else [])
        for at, version in enumerate(versions)
    ]
    return diffs[::-1]


def compute_result(consultation: Consultation) -> ConsentResult:
    """Tally the final votes. The caller must check that the result may be shown."""
    values = _select_final_votes(consultation).values_list("value", flat=True)
    votes = [TALLY_VALUES[value] if value is not None else tally.ABSTAIN for value in values]
    upheld = Counter(consultation.objections.values_list("outcome", flat=True))[ObjectionOutcome.UPHELD]
    judged = queries.judge(consultation, votes, queries.count_electorate(consultation), is_blocked=bool(upheld))
    return ConsentResult(judged.compared, judged.answered, upheld, judged.answered >= consultation.minimum_cell)


def _select_final_votes(consultation: Consultation) -> QuerySet[Answer]:
    return Answer.objects.filter(
        sheet__round__consultation=consultation, sheet__is_sent=True, item__type=ItemType.PROPOSAL
    )


def count_final_votes(consultation: Consultation) -> int:
    return _select_final_votes(consultation).values("sheet__participant").distinct().count()


STYLES = ("f-loop", "f-line", "f-clay")


def build_result_chart(result: ConsentResult) -> Figure:
    verdict = result.compared.majority
    counts = (verdict.yes, verdict.abstain, verdict.no)
    names = _get_vote_labels()
    total = max(1, sum(counts))
    summary = format_vote_counts(result)
    label = ngettext("%(count)s answer", "%(count)s answers", total) % {"count": total}
    bar = Stack(_("The last question"), [count / total for count in counts], label)
    return Figure(
        key="trois-facons",
        headline=summary,
        reading=_("The same answers under three rules. The consultation is decided by the first."),
        title=_("Answers to the last question"),
        description=summary + ".",
        picture=StackedBarChart([bar], names, STYLES),
        table=Table(
            _("Answers to the last question, and the result under each rule."),
            [pgettext("column", "Answer"), _("People")],
            [[name, count] for name, count in zip(names, counts, strict=True)],
        ),
    )


def _get_vote_labels() -> tuple[str, str, str]:
    return _("say yes"), _("can live with it"), _("say no")


def format_vote_counts(result: ConsentResult) -> str:
    verdict = result.compared.majority
    parts = (
        ngettext("%(count)s says yes", "%(count)s say yes", verdict.yes) % {"count": verdict.yes},
        ngettext("%(count)s can live with it", "%(count)s can live with it", verdict.abstain)
        % {"count": verdict.abstain},
        ngettext("%(count)s says no", "%(count)s say no", verdict.no) % {"count": verdict.no},
    )
    return ", ".join(parts)


def format_verdict(result: ConsentResult) -> str:
    if result.is_adopted:
        return _("Nobody says no: the proposal passes")
    if result.upheld:
        return _("An objection is upheld: the proposal stops")
    # This reason depends only on turnout, so it reveals no votes.
    if result.compared.consent.reason in ("no_quorum", "nobody_voted"):
        return _("Too few people answered: the proposal does not pass")
    return _("The proposal does not pass by consent")


def list_verdicts(result: ConsentResult) -> list[tuple[str, str, bool, str]]:
    """Return (name, requirement, passes, reason) for consent, consensus and majority."""
    compared = result.compared
    rows = (
        (_("Consent"), _("nobody says no"), compared.consent, result.is_adopted),
        (_("Consensus"), _("everybody says yes"), compared.consensus, compared.consensus.met),
        (_("Majority"), _("more yes than no"), compared.majority, compared.majority.met),
    )
    return [
        (name, rule, passes, _explain_consent_verdict(verdict, result, passes)) for name, rule, verdict, passes in rows
    ]


def _explain_consent_verdict(verdict: tally.Verdict, result: ConsentResult, passes: bool) -> str:
    if result.upheld and (verdict is result.compared.consent or (verdict.reason == "objected" and not verdict.no)):
        return _("an objection is upheld")
    return str(FAILURE_REASONS[verdict.reason]) if not passes else _("yes")


FAILURE_REASONS = {
    "objected": gettext_lazy("somebody says no"),
    "not_all": gettext_lazy("not everybody says yes"),
    "too_few": gettext_lazy("too few yes votes"),
    "tied": gettext_lazy("as many yes as no"),
    "no_quorum": gettext_lazy("too few people answered"),
    "nobody_voted": gettext_lazy("nobody answered"),
}
