"""Build the group feedback that a participant sees before answering an item again, and trace an item's sources.

The feedback comes from the last closed round in which the item was answered. There is none in the first round or for an
open question. Statistics are omitted if too few people answered.
"""

from dataclasses import dataclass, replace
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q

from boucle.together.consultations.delphi import item_stats
from boucle.together.consultations.delphi.item_stats import Feedback, PublicQuote
from boucle.together.consultations.delphi.queries import DelphiAnswers
from boucle.together.consultations.engine import delphi_groups
from boucle.together.consultations.enums import ItemType, Side
from boucle.together.consultations.models import Answer, Code, Coding, Consultation, Item, Participant, Quote, Round


def find_feedback(round_: Round, item: Item, participant: Participant) -> Feedback | None:
    """Return the group's previous answers to an item along with the participant's own, or None.

    A new item that was derived from answers to open questions has no statistics yet. Its feedback holds only the number
    of those answers, and quotes from them. Raise TranslatableError if the consultation's rule is invalid.
    """
    if item.type not in item_stats.COMPUTE_BY_TYPE:
        return None
    source = _find_last_answered_round(round_, item)
    if source is None:
        return _build_derived_item_feedback(round_, item)
    rows = _list_item_answers(source, item)
    own = next((value for key, value, _group in rows if key == participant.pk), None)
    base = item_stats.compute_feedback(source, item, [(value, group) for _key, value, group in rows], own)
    return (
        base
        if base.is_hidden
        else _with_quotes(base, item, frozenset(line.name for line in base.groups if not line.is_hidden))
    )


def _find_last_answered_round(round_: Round, item: Item) -> Round | None:
    earlier = Round.objects.filter(consultation=round_.consultation_id, closed_at__isnull=False, asked__item=item)
    answers = Answer.objects.filter(item=item, sheet__is_sent=True, sheet__round=OuterRef("pk"))
    return (
        earlier.filter(Exists(answers), number__lt=round_.number)
        .select_related("consultation")
        .order_by("-number")
        .first()
    )


def _list_item_answers(source: Round, item: Item) -> list[tuple[Any, Any, str]]:
    sent = Answer.objects.filter(item=item, sheet__round=source, sheet__is_sent=True).order_by("sheet__participant_id")
    answers = sent.values_list("sheet__participant_id", "value", "sheet__participant__group__name")
    return [(key, value, group or "") for key, value, group in answers]


def _build_derived_item_feedback(round_: Round, item: Item) -> Feedback | None:
    earlier_rounds = Round.objects.filter(
        consultation=round_.consultation_id, closed_at__isnull=False, number__lt=round_.number
    )
    source = (
        earlier_rounds.filter(asked__item__type=ItemType.OPEN)
        .select_related("consultation")
        .order_by("-number")
        .first()
    )
    if source is None:
        return None
    empty = item_stats.compute_feedback(source, item, [], None)
    base = replace(empty, is_born=True, is_hidden=False, options=(), axes=(), unit="")
    feedback = _with_quotes(base, item, list_nameable_groups(source.consultation, base.minimum_cell))
    return feedback if feedback.origin_count or feedback.has_quotes else None


def _with_quotes(base: Feedback, item: Item, named: frozenset[str]) -> Feedback:
    """Add an item's quotes and its number of source answers to the feedback.

    `named` lists the groups that are large enough to be named.
    """
    quotes = Quote.objects.filter(item=item, answer__may_quote=True).order_by("-said", "id")
    by_side: dict[str, list[PublicQuote]] = {side: [] for side in Side}
    for side, text, count, group in quotes.values_list(
        "side", "text", "said", "answer__sheet__participant__group__name"
    ):
        by_side[side].append(PublicQuote(text, count, group if group in named else ""))
    origins = Coding.objects.filter(code__items=item).values("answer").distinct().count()
    return replace(
        base,
        quotes_for=tuple(by_side[Side.FOR]),
        quotes_against=tuple(by_side[Side.AGAINST]),
        quotes_other=tuple(by_side[Side.NONE]),
        origin_count=origins,
    )


@dataclass(frozen=True)
class Origin:
    code: Code
    answers: int


@dataclass(frozen=True)
class Lineage:
    """Where an item comes from, and the items derived from it (`children`).

    The item was written from the themes in `origins` and the earlier items in `parents`. `answers` is the number of
    open answers labelled with those themes.
    """

    origins: tuple[Origin, ...]
    answers: int
    parents: tuple[Item, ...]
    children: tuple[Item, ...]

    @property
    def is_known(self) -> bool:
        return bool(self.origins or self.parents or self.children)


def get_lineage(item: Item) -> Lineage:
    codes = item.origins.annotate(answers=Count("codings__answer", distinct=True)).order_by("facet", "label", "id")
    return Lineage(
        origins=tuple(Origin(code, code.answers) for code in codes),
        answers=Coding.objects.filter(code__items=item).values("answer").distinct().count(),
        parents=tuple(item.parents.filter(is_withdrawn=False).order_by("number")),
        children=tuple(item.children.filter(is_withdrawn=False).order_by("number")),
    )


def list_quotes(answers: DelphiAnswers, item: Item) -> list[PublicQuote]:
    """Return the item's quotes whose authors consented. The author's group is named only if the group is large."""
    named = list_nameable_groups(answers.consultation, answers.rule.minimum_cell)
    quotes = Quote.objects.filter(item=item, answer__may_quote=True).order_by("-said", "text")
    return [
        PublicQuote(text, count, group if group in named else "")
        for text, count, group in quotes.values_list("text", "said", "answer__sheet__participant__group__name")
    ]


def list_nameable_groups(consultation: Consultation, minimum: int) -> frozenset[str]:
    """Return the groups large enough to be named next to a quote."""
    respondents = Count("participants", filter=Q(participants__sheets__is_sent=True), distinct=True)
    sizes: dict[str, int] = dict(
        consultation.groups.annotate(respondents=respondents).values_list("name", "respondents")
    )
    return delphi_groups.select_visible_groups(sizes, minimum)
