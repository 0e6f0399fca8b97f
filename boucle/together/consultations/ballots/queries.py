"""A participant's ballot: the round's items, their answers and what comes next."""

from dataclasses import dataclass

from django.db.models import Count

from boucle.together.consultations import queries
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Answer, Ballot, Consultation, Item, Participant, Round


@dataclass(frozen=True)
class BallotLine:
    """An item of a ballot and its answer, if any. `place` is its position, counted from 1."""

    item: Item
    place: int
    answer: Answer | None

    @property
    def is_answered(self) -> bool:
        return self.answer is not None


@dataclass(frozen=True)
class BallotProgress:
    """The state of a participant's ballot. Each item in `lines` has its own page, and all `options` share one page."""

    round: Round
    ballot: Ballot | None
    lines: tuple[BallotLine, ...]
    options: tuple[BallotLine, ...]

    @property
    def total(self) -> int:
        return len(self.lines) + bool(self.options)

    @property
    def done(self) -> int:
        return sum(line.is_answered for line in self.lines) + self.has_option_answers

    @property
    def has_single_question(self) -> bool:
        """Whether the ballot has only one page, in which case answering also submits it."""
        return self.total == 1

    @property
    def share(self) -> int:
        return round(100 * self.done / self.total) if self.total else 0

    @property
    def has_option_answers(self) -> bool:
        return any(line.is_answered for line in self.options)

    @property
    def missing(self) -> int:
        return self.total - self.done

    @property
    def is_sent(self) -> bool:
        return self.ballot is not None and self.ballot.is_sent

    def find_line(self, number: int) -> BallotLine | None:
        return next((line for line in self.lines if line.item.number == number), None)

    def next_unanswered(self, after: int = 0) -> BallotLine | None:
        """Return the first unanswered line after position `after`, wrapping around to the start."""
        unanswered = [line for line in self.lines if not line.is_answered and line.place != after]
        return next((line for line in unanswered if line.place > after), unanswered[0] if unanswered else None)


def load_progress(participant: Participant, round_: Round) -> BallotProgress:
    items = queries.list_round_items(round_)
    ballot = queries.find_ballot(participant, round_)
    answers = {answer.item_id: answer for answer in ballot.answers.all()} if ballot is not None else {}
    options = [item for item in items if item.type == ItemType.OPTION]
    others = [item for item in items if item.type != ItemType.OPTION]
    return BallotProgress(round_, ballot, _build_lines(others, answers), _build_lines(options, answers))


def _build_lines(items: list[Item], answers: dict[int, Answer]) -> tuple[BallotLine, ...]:
    return tuple(BallotLine(item, place, answers.get(item.pk)) for place, item in enumerate(items, start=1))


def find_previous_answer(participant: Participant, item: Item, round_: Round) -> Answer | None:
    sent = Answer.objects.filter(sheet__participant=participant, sheet__is_sent=True, item=item)
    return sent.filter(sheet__round__number__lt=round_.number).order_by("-sheet__round__number").first()


def list_own_source_answers(participant: Participant, item: Item) -> list[str]:
    """Return the participant's answers to open questions from which this item was derived."""
    answers = Answer.objects.filter(sheet__participant=participant, sheet__is_sent=True, codings__code__items=item)
    return [str(value) for value in answers.order_by("item__number").distinct().values_list("value", flat=True)]


def list_submitted_ballots(participant: Participant) -> list[Ballot]:
    ballots = Ballot.objects.filter(participant=participant, is_sent=True).select_related("round")
    return list(ballots.prefetch_related("answers__item").order_by("round__number"))


def list_unsent(consultation: Consultation, participant: Participant | None = None) -> list[Round]:
    """Return the rounds with answers that were saved but not submitted. Each has its number of ballots in `unsent`."""
    ballots = Ballot.objects.filter(round__consultation=consultation, is_sent=False, answers__isnull=False)
    if participant is not None:
        ballots = ballots.filter(participant=participant)
    return list(consultation.rounds.filter(sheets__in=ballots).annotate(unsent=Count("sheets")).order_by("number"))
