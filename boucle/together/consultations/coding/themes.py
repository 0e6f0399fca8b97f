"""The themes of a Delphi's open answers, with their published quotes and how many people raised each.

A theme is a Code: a label that coders give to answers.
"""

from collections import defaultdict
from dataclasses import dataclass
from uuid import UUID

from django.db.models import QuerySet
from django.db.models.functions import Coalesce

from boucle.together.consultations.coding import queries
from boucle.together.consultations.engine import delphi_groups
from boucle.together.consultations.models import Code, Coding, Consultation, Quote, Synthesis


@dataclass(frozen=True)
class Theme:
    code: Code
    people: int
    by_group: tuple[tuple[str, int], ...]  # name, people
    published: tuple[Quote, ...]

    @property
    def quotes(self) -> tuple[str, ...]:
        return tuple(sorted({quote.text for quote in self.published}))

    @property
    def title(self) -> str:
        return " › ".join(filter(None, (self.code.facet, self.code.label)))


@dataclass(frozen=True)
class ThemeTable:
    """The themes of a Delphi. `respondents` counts the people who wrote at least one open answer.

    Groups small enough to identify somebody are left out.
    """

    respondents: int
    groups: tuple[tuple[str, int], ...]  # name, respondents
    themes: tuple[Theme, ...]  # by facet, the most frequent first


def select_codings(consultation: Consultation) -> QuerySet[Coding]:
    return Coding.objects.filter(code__consultation=consultation).exclude(code__label=queries.EMPTY_CODE_LABEL)


def get_synthesis(consultation: Consultation) -> str:
    return Synthesis.objects.filter(consultation=consultation).values_list("text", flat=True).first() or ""


def load_quotes(consultation: Consultation) -> dict[tuple[int, UUID], Quote]:
    """Return the published quotes by (code id, answer id), including the quotes of items derived from the code."""
    rows = Quote.objects.filter(answer__item__consultation=consultation, answer__may_quote=True).annotate(
        code_id=Coalesce("coding__code", "item__origins")
    )
    # Quotes attached to a theme sort last, so they override those attached to an item.
    ordered = sorted(rows, key=lambda quote: (quote.coding_id is not None, -quote.pk))
    return {(quote.code_id, quote.answer_id): quote for quote in ordered if quote.code_id}


def build_theme_table(consultation: Consultation) -> ThemeTable:
    """Return each theme with its quotes and how many people raised it.

    A person counts once per theme, even if several coders labelled their answers.
    """
    people: dict[Code, set[UUID]] = defaultdict(set)
    answers: dict[Code, set[UUID]] = defaultdict(set)
    for coding in select_codings(consultation).select_related("code", "answer__sheet"):
        people[coding.code].add(coding.answer.sheet.participant_id)
        answers[coding.code].add(coding.answer_id)
    if not people:
        return ThemeTable(0, (), ())
    members = _group_respondents(consultation)
    quotes = load_quotes(consultation)
    sizes = {name: len(each) for name, each in members.items()}
    names = _select_visible(members, consultation.minimum_cell)
    themes = [
        Theme(
            code,
            len(ids),
            tuple((name, len(ids & members[name])) for name in names),
            tuple(quotes[code.pk, pk] for pk in sorted(answers[code]) if (code.pk, pk) in quotes),
        )
        for code, ids in people.items()
    ]
    themes.sort(key=lambda theme: (not theme.code.facet, theme.code.facet, -theme.people, theme.code.label))
    return ThemeTable(sum(sizes.values()), tuple((name, sizes[name]) for name in names), tuple(themes))


def build_public_theme_table(consultation: Consultation) -> ThemeTable:
    """Return the theme table, or an empty one if there are too few respondents to stay anonymous."""
    table = build_theme_table(consultation)
    return table if table.respondents >= consultation.minimum_cell else ThemeTable(0, (), ())


def list_visible_groups(consultation: Consultation) -> list[str]:
    return _select_visible(_group_respondents(consultation), consultation.minimum_cell)


def _select_visible(members: dict[str, set[UUID]], minimum: int) -> list[str]:
    sizes = {name: len(each) for name, each in members.items()}
    return sorted(delphi_groups.select_visible_groups(sizes, minimum) - {""})


def _group_respondents(consultation: Consultation) -> dict[str, set[UUID]]:
    members: dict[str, set[UUID]] = defaultdict(set)
    answers = queries.list_codable_answers(consultation)
    for participant_id, group in answers.values_list("sheet__participant", "sheet__participant__group__name"):
        members[group or ""].add(participant_id)
    return members
