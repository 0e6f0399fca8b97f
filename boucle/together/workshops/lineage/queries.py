"""Queries that link a workshop to its sources (consultation themes and quotes) and to its plan changes."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.plans.enums import NoteResolution, NoteType
from boucle.before.plans.models import Note, Section
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.registry import Panel
from boucle.together.consultations import rules as consultations_rules
from boucle.together.consultations.coding import queries as coding_queries
from boucle.together.consultations.coding.themes import build_public_theme_table
from boucle.together.consultations.delphi import labels, verdicts
from boucle.together.consultations.delphi import queries as delphi_queries
from boucle.together.consultations.enums import ItemType, Method, Stage
from boucle.together.consultations.models import Consultation, Quote
from boucle.together.consultations.surveys import queries as surveys_queries
from boucle.together.workshops.models import Card, Workshop
from boucle.together.workshops.steps.board import load_board

MAX_CONSULTATIONS = 20


@dataclass(frozen=True)
class Theme:
    """A theme to import from a consultation: one of its questions, or a tag (code) that was applied to its answers.

    `quotes` holds only the quotes that may be shown.
    """

    key: str
    label: str
    consultation: Consultation | None  # None for a theme of a field survey
    quotes: list[Quote]
    survey_title: str = ""
    delphi: dict[str, Any] = field(default_factory=dict)  # see `Card.delphi`


@dataclass(frozen=True)
class PlanChange:
    """A card's proposal, as participants and the report may show it: without the words of a private plan."""

    card: Card
    note: Note

    @property
    def section(self) -> Section:
        return self.note.taken_into or self.note.section

    @property
    def section_title(self) -> str:
        return self.section.contribution.title if self.section.is_public else _("Non-public section")

    @property
    def answer(self) -> str:
        return self.note.answer if self.note.is_public else ""

    @property
    def status(self) -> str:
        if self.note.awaits_moderation or self.note.contribution.state == State.RETURNED:
            return _("Awaiting moderation")
        if self.note.resolution == NoteResolution.TAKEN:
            return _("Included in the plan")
        if self.note.resolution == NoteResolution.DECLINED or self.note.contribution.state not in (
            State.PROPOSED,
            State.PUBLISHED,
        ):
            return _("Not included in the plan")
        return _("Reply given") if self.note.answer else _("Awaiting a decision")


def list_themes(workshop: Workshop, user: User) -> list[Theme]:
    """Return the themes of the latest consultations that the user may facilitate, and of published field surveys.

    Only the user's own consultations and those within the workshop's territory are considered.
    """
    territory = workshop.contribution.territory
    nearby = Q(contribution__territory__outward__outside=territory) | Q(facilitator=user)
    rows = Consultation.objects.filter(nearby).exclude(stage=Stage.DRAFT).select_related("contribution").distinct()
    allowed = [row for row in rows[:MAX_CONSULTATIONS] if consultations_rules.can_facilitate(row, user)]
    themes = [theme for consultation in allowed for theme in _list_consultation_themes(consultation)]
    return themes + [
        Theme(f"passage-{theme.passages[0].pk}", theme.title, None, [], survey.title)
        for survey in surveys_queries.list_surveys(territory).exclude(published_at=None)[:MAX_CONSULTATIONS]
        for theme in surveys_queries.compare_sites(survey, is_public=True).themes
    ]


def _list_consultation_themes(consultation: Consultation) -> list[Theme]:
    rows = Quote.objects.filter(item__consultation=consultation, answer__may_quote=True)
    quotes = list(rows)
    public = {theme.code.pk: theme.published for theme in build_public_theme_table(consultation).themes}
    themes = [
        Theme(f"code-{code.pk}", code.label, consultation, list(public.get(code.pk, ())))
        for code in coding_queries.list_codes(consultation)
    ]
    judged = map_verdicts(consultation)
    for item in consultation.items.filter(Q(quotes__in=quotes) | Q(pk__in=judged)).distinct():
        own = [quote for quote in quotes if quote.item_id == item.pk]
        themes.append(Theme(f"item-{item.pk}", item.text, consultation, own, delphi=judged.get(item.pk, {})))
    return themes


@site_language()
def map_verdicts(consultation: Consultation) -> dict[int, dict[str, Any]]:
    """Return `Card.delphi` for each of a Delphi's proposals, by item id. One that is not rated yet says so."""
    if consultation.method != Method.DELPHI:
        return {}
    unrated = consultation.items.filter(type=ItemType.SCALE, is_withdrawn=False)
    is_withheld = consultation.is_hidden and not consultation.is_over  # as its participants were promised
    no_verdict = _("Delphi: result hidden until its close") if is_withheld else _("Delphi: no verdict")
    found = dict.fromkeys(unrated, (no_verdict, ""))
    answers = delphi_queries.load_answers(consultation)
    for each in [] if is_withheld or answers.is_hidden else verdicts.compute_item_verdicts(answers):
        found[each.item] = (labels.format_verdict(each), labels.get_item_badge(each).style)
    return {
        item.pk: {"item": item.pk, "text": item.text, "label": label, "style": style}
        for item, (label, style) in found.items()
    }


def load_quotes(cards: Iterable[Card]) -> dict[int, list[Quote]]:
    """Return the cards' quotes by card id, except quotes whose author has withdrawn consent."""
    quotes: dict[int, list[Quote]] = defaultdict(list)
    links = Card.quotes.through.objects.filter(
        card__in=[card.pk for card in cards if card.consultation_id], quote__answer__may_quote=True
    )
    for link in links.select_related("quote__answer__item__consultation__contribution").order_by("pk"):
        quotes[link.card_id].append(link.quote)
    return quotes


def list_plan_changes(workshop: Workshop) -> list[PlanChange]:
    return _list_changes(Q(card__step__workshop=workshop))


def build_section_panel(notes: Sequence[Note]) -> Panel | None:
    """Build the panel shown on a plan section. It lists the changes that workshops proposed, with their cards."""
    rows = []
    for change in _list_changes(Q(contribution__in=[note.pk for note in notes if note.type == NoteType.CHANGE])):
        workshop = change.card.step.workshop
        board = load_board(workshop)
        lineage = board.list_lineage(board.cards[change.card.pk])
        consultations = dict.fromkeys(card.consultation for line in lineage for card in line if card.consultation)
        rows.append(
            {
                "change": change,
                "workshop": workshop,
                "consultations": [one.contribution for one in consultations if one.contribution.is_public],
                "lineage": lineage[:-1] if workshop.has_public_report else [],
            }
        )
    return Panel("workshops/lineage/section.html", {"rows": rows}) if rows else None


def _list_changes(condition: Q) -> list[PlanChange]:
    links = Card.became.through.objects.filter(condition, contribution__note__isnull=False).order_by("pk")
    related = links.select_related(
        "card__step__workshop__contribution",
        *(
            f"contribution__note__{side}__{row}"
            for side in ("section", "taken_into")
            for row in ("contribution", "plan")
        ),
    )
    return [PlanChange(link.card, link.contribution.note) for link in related]
