"""Count a panel's turnout. In an anonymous consultation, small counts are hidden."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.together.consultations import queries
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Attendance, Consultation, Group, Panellist, Round, Turnout, Vote

Counts = dict[str, int]
COUNT_NAMES = ("invited", "came", "sent", "left")


@dataclass(frozen=True)
class TurnoutLine:
    """The turnout of a stakeholder group.

    `came` counts the people who opened their link, `sent` the ballots of the round, and `left` opt-outs and removals.
    """

    group: Group | None
    population: int | None = None
    invited: int = 0
    came: int = 0
    sent: int = 0
    left: int = 0


@dataclass(frozen=True)
class TurnoutCounts:
    """The turnout of a panel. `others` counts the participants who were not invited."""

    total: TurnoutLine
    lines: list[TurnoutLine]
    others: int
    on_paper: int


def count_turnout(consultation: Consultation, round_: Round | None) -> TurnoutCounts:
    counts: dict[int | None, Counts] = {row["group"]: row for row in _count_by_group(consultation, round_)}
    groups: list[Group | None] = list(consultation.groups.all())
    if None in counts and groups:
        groups.append(None)
    if consultation.is_anonymous and round_ is not None and round_.closed_at is not None:
        counts = _with_stored_turnout(counts, round_)
    lines = [_build_turnout_line(group, counts.get(group.pk if group else None, {})) for group in groups]
    total = _build_turnout_line(None, {name: sum(row[name] for row in counts.values()) for name in COUNT_NAMES})
    participants, on_paper = _count_respondents(consultation, round_)
    return TurnoutCounts(total, lines, max(0, participants - total.sent), on_paper)


def _count_by_group(consultation: Consultation, round_: Round | None) -> Iterable[Counts]:
    sent = Attendance.objects.filter(panellist=OuterRef("pk"), round=round_)
    panellists = consultation.panel.annotate(has_sent=Exists(sent)).order_by().values("group")
    counted: Iterable[Counts] = panellists.annotate(  # type: ignore[assignment]  # rows of values
        invited=Count("pk"),
        came=Count("pk", filter=Q(came_on__isnull=False)),
        sent=Count("pk", filter=Q(has_sent=True)),
        left=Count("pk", filter=Q(left_on__isnull=False)),
    )
    return counted


def _with_stored_turnout(counts: dict[int | None, Counts], round_: Round | None) -> dict[int | None, Counts]:
    """Fill in the `sent` counts from Turnout rows, because a closed anonymous round has no Attendance rows."""
    sent: dict[int | None, int] = dict(Turnout.objects.filter(round=round_).values_list("group", "sent"))
    empty = {"invited": 0, "came": 0, "left": 0}
    group_ids = [*counts, *(sent.keys() - counts.keys())]
    return {group: {**counts.get(group, empty), "sent": sent.get(group, 0)} for group in group_ids}


def _build_turnout_line(group: Group | None, row: Counts) -> TurnoutLine:
    population = group.population if group else None
    return TurnoutLine(group, population, *(row.get(name, 0) for name in COUNT_NAMES))


def _count_respondents(consultation: Consultation, round_: Round | None) -> tuple[int, int]:
    """Return how many participants submitted an answer in the round, and how many of them did so on paper."""
    participants = consultation.participants.all()
    if consultation.method == Method.OPINIONS:
        # One index lookup per participant is faster than scanning all votes.
        participants = participants.filter(Exists(Vote.objects.filter(participant=OuterRef("pk"))))
    elif round_ is not None:
        participants = participants.filter(sheets__round=round_, sheets__is_sent=True)
    else:
        return 0, 0
    counts = participants.aggregate(all=Count("pk"), paper=Count("pk", filter=Q(is_paper=True)))
    return counts["all"], counts["paper"]


def list_panel(consultation: Consultation, round_: Round | None) -> QuerySet[Panellist]:
    """Return the panellists, active ones first.

    In an anonymous consultation, nothing in the rows or their order reveals who came, answered or opted out. Otherwise
    each row is annotated with `has_sent`.
    """
    panellists = consultation.panel.select_related("contact", "group", "consultation")
    order = ("group__position", "group_id", "contact__name", "id")
    if consultation.is_anonymous:
        return panellists.order_by("is_struck", *order)
    sent = Attendance.objects.filter(panellist=OuterRef("pk"), round=round_)
    return panellists.annotate(has_sent=Exists(sent)).order_by("left_on", *order)


def list_letter_recipients(consultation: Consultation) -> QuerySet[Panellist]:
    """Return the panellists who have no email address and so need a paper letter.

    Those who have answered or left are excluded. An anonymous consultation excludes only those who were removed, so
    that the list does not reveal who answered.
    """
    panellists = list_panel(consultation, None).filter(Q(contact__email="") | Q(contact=None))
    if consultation.is_anonymous:
        return panellists.filter(is_struck=False)
    return panellists.filter(left_on=None, has_said=False)


DisplayCount = int | str  # a count, or a text shown instead to hide it
REMAINDER_KEY = -1


@dataclass(frozen=True)
class DisplayTurnoutLine:
    group: Group | None
    population: int | None
    invited: int
    came: DisplayCount
    sent: DisplayCount
    left: DisplayCount


@dataclass(frozen=True)
class DisplayTurnout:
    total: DisplayTurnoutLine
    lines: list[DisplayTurnoutLine]
    others: DisplayCount
    on_paper: int


def get_display_turnout(consultation: Consultation, round_: Round | None) -> DisplayTurnout:
    counts = count_turnout(consultation, round_)
    if not consultation.is_anonymous:
        lines = [DisplayTurnoutLine(**vars(line)) for line in counts.lines]
        return DisplayTurnout(DisplayTurnoutLine(**vars(counts.total)), lines, counts.others, counts.on_paper)
    minimum = consultation.minimum_cell
    total = counts.total
    sent = mask_extreme_count(total.sent, total.invited, minimum) if round_ is not None else 0
    came = mask_extreme_count(total.came, total.invited, minimum)
    left = _mask_small_count(total.left, minimum) if total.invited else 0
    others = counts.others if sent == total.sent else _("hidden")
    return DisplayTurnout(
        DisplayTurnoutLine(None, None, total.invited, came, sent, left),
        _suppress_small_groups(counts, minimum),
        others,
        counts.on_paper,
    )


def _suppress_small_groups(counts: TurnoutCounts, minimum: int) -> list[DisplayTurnoutLine]:
    """Return the turnout lines with small counts hidden.

    People who are in no group are treated as one more group, so that their count cannot be found by subtraction.
    """
    lines = counts.lines
    shown = {}
    invited = {index: line.invited for index, line in enumerate(lines)}
    for name in ("came", "sent", "left"):
        sizes = {index: getattr(line, name) for index, line in enumerate(lines)}
        remainder = getattr(counts.total, name) - sum(sizes.values())
        visible = queries.select_visible_groups(sizes | ({REMAINDER_KEY: remainder} if remainder else {}), minimum)
        shown[name] = queries.mask_high_counts({key: sizes[key] for key in sizes if key in visible}, invited, minimum)
    return [
        DisplayTurnoutLine(
            line.group,
            line.population,
            line.invited,
            *(shown[name].get(index, _("hidden")) for name in ("came", "sent", "left")),
        )
        for index, line in enumerate(lines)
    ]


def mask_extreme_count(count: int, total: int, minimum: int) -> DisplayCount:
    """Return the count, or a text such as "12 or more" if the count is within `minimum` of 0 or of `total`.

    An exact count that close to either end would reveal who did or did not take part.
    """
    if not total:
        return 0
    if count < minimum:
        return _mask_small_count(count, minimum)
    return count if total - count >= minimum else _("%(count)s or more") % {"count": max(minimum, total - minimum + 1)}


def _mask_small_count(count: int, minimum: int) -> DisplayCount:
    return count if count >= minimum else _("fewer than %(count)s") % {"count": minimum}


def format_nonrespondent_count(consultation: Consultation) -> str:
    """Return a sentence that says how many panellists have not answered the open round, or "" if none applies.

    In an anonymous consultation, zero is masked like any small count, and so is a count that gives away a small one.
    """
    round_ = queries.find_open_round(consultation)
    if round_ is None or not consultation.panel.exists():
        return ""
    count = queries.select_nonrespondents(round_).count()
    if consultation.is_anonymous and count < consultation.minimum_cell:
        message = _("Fewer than %(count)s answers are missing. The exact number is hidden, to keep them anonymous.")
        return message % {"count": consultation.minimum_cell}
    if consultation.is_anonymous and consultation.panel.count() - count < consultation.minimum_cell:
        message = _("Fewer than %(count)s people have answered. The exact number is hidden, to keep them anonymous.")
        return message % {"count": consultation.minimum_cell}
    message = ngettext("%(count)s person has not answered yet.", "%(count)s people have not answered yet.", count)
    return message % {"count": count} if count else ""
