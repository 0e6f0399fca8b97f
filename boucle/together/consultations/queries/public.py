"""Queries for a consultation's public pages: turnout, open rounds and the origins of items.

Turnout is shown while the consultation runs. Small groups are hidden, because their count would reveal who answered.
"""

from dataclasses import dataclass

from django.db.models import Count, Exists, OuterRef, Q, QuerySet

from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Ballot, Consultation, Group, Item, Panellist, Participant, Round, Vote
from boucle.together.consultations.queries import lookups, small_cells


@dataclass(frozen=True)
class PublicGroup:
    """The turnout of a stakeholder group. For anonymity, `answered` may be None or a text such as "12 or more"."""

    group: Group
    invited: int
    answered: int | str | None


@dataclass(frozen=True)
class PublicRound:
    round: Round
    sent: int


@dataclass(frozen=True)
class PublicTurnout:
    """The public turnout figures. `stopped` counts the invitees who left, and is 0 if they are too few to show."""

    respondents: int
    invited: int
    stopped: int
    population: int | None
    rounds: list[PublicRound]
    groups: list[PublicGroup]

    @property
    def share(self) -> float | None:
        return self.respondents / self.invited if self.invited else None

    @property
    def hidden(self) -> int:
        return sum(1 for group in self.groups if group.answered is None)


def count_respondents(consultation: Consultation) -> int:
    return _select_respondents(consultation).count()


def _select_respondents(consultation: Consultation) -> QuerySet[Panellist] | QuerySet[Participant]:
    """Return one row per respondent.

    An invited panel is counted by panellist, because one person may have two participant rows. Other consultations and
    opinion maps are counted by participant.
    """
    if consultation.access == Access.PANEL and consultation.method != Method.OPINIONS:
        return consultation.panel.filter(has_said=True)
    return _select_active_participants(consultation)


def _select_active_participants(consultation: Consultation) -> QuerySet[Participant]:
    participants = Participant.objects.filter(consultation=consultation)
    if consultation.method == Method.OPINIONS:
        # One index lookup per participant is faster than scanning all votes.
        return participants.filter(Exists(Vote.objects.filter(participant=OuterRef("pk"))))
    condition = Q(pk__in=Ballot.objects.filter(round__consultation=consultation, is_sent=True).values("participant"))
    if consultation.method == Method.CONSENT:
        condition |= Q(pk__in=consultation.remarks.values("participant")) | Q(
            pk__in=consultation.objections.values("participant")
        )
    return participants.filter(condition)


def get_public_turnout(consultation: Consultation) -> PublicTurnout:
    panel = consultation.panel.aggregate(invited=Count("pk"), stopped=Count("pk", filter=Q(left_on__isnull=False)))
    return PublicTurnout(
        respondents=count_respondents(consultation),
        invited=panel["invited"] if consultation.access == Access.PANEL else 0,
        stopped=panel["stopped"] if can_show_count(consultation, panel["stopped"]) else 0,
        population=consultation.population or consultation.contribution.territory.population,
        rounds=_list_opened_rounds(consultation),
        groups=_list_public_groups(consultation),
    )


def can_show_count(consultation: Consultation, count: int) -> bool:
    """Return False if the consultation is anonymous and the count is small enough to identify someone."""
    return not consultation.is_anonymous or count >= consultation.minimum_cell


def _list_opened_rounds(consultation: Consultation) -> list[PublicRound]:
    rounds = consultation.rounds.filter(opened_at__isnull=False).annotate(
        sent=Count("sheets", filter=Q(sheets__is_sent=True))
    )
    return [PublicRound(row, row.sent) for row in rounds.order_by("number")]


def _list_public_groups(consultation: Consultation) -> list[PublicGroup]:
    invited = dict(consultation.panel.values_list("group").annotate(Count("pk")))
    groups = list(consultation.groups.all())
    answered = dict.fromkeys([group.pk for group in groups], 0)
    answered |= dict(_select_respondents(consultation).order_by().values_list("group").annotate(Count("pk")))
    visible = small_cells.select_visible_groups(answered, consultation.minimum_cell)
    shown = small_cells.mask_high_counts(
        {pk: answered[pk] for pk in visible}, invited if consultation.is_anonymous else {}, consultation.minimum_cell
    )
    return [PublicGroup(group, invited.get(group.pk, 0), shown.get(group.pk)) for group in groups]


@dataclass(frozen=True)
class ItemLineage:
    """An item (`tip`) and the earlier items that it was written from, oldest generation first."""

    tip: Item
    generations: list[list[Item]]


def list_lineages(consultation: Consultation) -> list[ItemLineage]:
    tips = consultation.items.filter(parents__isnull=False, children__isnull=True).distinct().order_by("number")
    return [ItemLineage(tip, _list_generations(tip)) for tip in tips.prefetch_related("parents__parents")]


def _list_generations(tip: Item) -> list[list[Item]]:
    parents = list(tip.parents.all())
    grandparents = list(dict.fromkeys(grandparent for parent in parents for grandparent in parent.parents.all()))
    return [generation for generation in (grandparents, parents) if generation]


def list_with_open_rounds(consultations: QuerySet[Consultation], limit: int) -> list[Consultation]:
    """Return the first `limit` consultations, each with an `open_round` attribute."""
    rows = list(consultations[:limit])
    opened = Round.objects.filter(
        consultation__in=[consultation.pk for consultation in rows], opened_at__isnull=False, closed_at=None
    )
    by_consultation = {round_.consultation_id: round_ for round_ in opened}
    for consultation in rows:
        consultation.open_round = by_consultation.get(consultation.pk)  # type: ignore[attr-defined]  # read by the list's template
    return rows


def get_deadline(consultation: Consultation, round_: Round | None) -> object:
    return (round_.closes_at if round_ else None) or consultation.closes_at


def count_current_items(consultation: Consultation) -> int:
    last = lookups.find_open_round(consultation) or lookups.find_last_round(consultation)
    return last.asked.filter(item__is_withdrawn=False).count() if last else 0
