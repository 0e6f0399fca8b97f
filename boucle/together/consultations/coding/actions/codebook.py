"""Manage the codebook (the labels given to open answers), label answers, derive items and choose quotes."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import rules
from boucle.together.consultations.coding import queries
from boucle.together.consultations.coding.actions import quotes
from boucle.together.consultations.enums import ItemType, Side
from boucle.together.consultations.models import Answer, Code, Coding, Consultation, Item, Quote
from boucle.together.consultations.setup import actions as setup_actions

MAX_LABEL_LENGTH, MAX_DEFINITION_LENGTH, MAX_FACET_LENGTH = 120, 1000, 60


@dataclass(frozen=True)
class QuotedPassage:
    """An anonymized excerpt of an answer. `count` is the number of people who expressed the same idea."""

    answer: UUID
    text: str
    side: Side = Side.NONE
    count: int = 1


@transaction.atomic
def add_code(*, consultation: Consultation, user: User, label: str, definition: str = "", facet: str = "") -> Code:
    locked = setup_actions.lock_consultation(consultation)
    rules.check_code_answers(locked, user)
    fields = _clean_code_fields(locked, label, definition, facet)
    return Code.objects.create(consultation=locked, created_at=clock.now(), **fields)


@transaction.atomic
def update_code(*, code: Code, user: User, label: str, definition: str = "", facet: str = "") -> Code:
    consultation = setup_actions.lock_consultation(code.consultation)
    rules.check_code_answers(consultation, user)
    for name, value in _clean_code_fields(consultation, label, definition, facet, code).items():
        setattr(code, name, value)
    code.save()
    territories_actions.bump_revision(territory_id=consultation.contribution.territory_id)
    return code


@transaction.atomic
def remove_code(*, code: Code, user: User) -> None:
    rules.check_code_answers(code.consultation, user)
    if code.codings.exists() or code.items.exists():
        raise NotAllowedError(_("This code is in use: remove it from the answers first, or edit its label."))
    code.delete()


def _clean_code_fields(
    consultation: Consultation, label: str, definition: str, facet: str, code: Code | None = None
) -> dict[str, str]:
    fields = {
        "label": core_text.clean_line(label),
        "definition": core_text.clean(definition),
        "facet": core_text.clean_line(facet),
    }
    if not fields["label"]:
        raise NotAllowedError(_("Enter a name for the code."))
    max_lengths = {"label": MAX_LABEL_LENGTH, "definition": MAX_DEFINITION_LENGTH, "facet": MAX_FACET_LENGTH}
    for name, max_length in max_lengths.items():
        if len(fields[name]) > max_length:
            raise NotAllowedError(_("Shorten this text: it has more than %(most)s characters.") % {"most": max_length})
    others = Code.objects.filter(consultation=consultation)
    if code is not None:
        others = others.exclude(pk=code.pk)
    if fields["label"] == queries.EMPTY_CODE_LABEL or others.filter(label__iexact=fields["label"]).exists():
        raise NotAllowedError(_("A code with this name already exists."))
    return fields


@transaction.atomic
def save_codings(*, consultation: Consultation, user: User, ticks: Mapping[UUID, Collection[int]]) -> int:
    """Replace the codes that the user gave to some answers, and return the number of answers.

    `ticks` maps answer ids to code ids. An empty list of codes marks an answer as read. Raise NotAllowedError for an
    answer that cannot be coded, or for a code from another codebook.
    """
    locked = setup_actions.lock_consultation(consultation)
    rules.check_code_answers(locked, user)
    if set(ticks) - set(queries.list_codable_answers(locked).filter(pk__in=list(ticks)).values_list("pk", flat=True)):
        raise NotAllowedError(_("This answer cannot be coded: its round is still open, or it is empty."))
    code_keys = set(queries.list_codes(locked).values_list("pk", flat=True))
    if set().union(*ticks.values()) - code_keys:
        raise NotAllowedError(_("This code is not in this codebook."))
    empty_code = _get_or_create_empty_code(locked)
    wanted = {(answer, code) for answer, codes in ticks.items() for code in codes or [empty_code.pk]}
    mine = Coding.objects.filter(coder=user, answer__in=list(ticks))
    stored = {(answer, code): pk for pk, answer, code in mine.values_list("pk", "answer", "code")}
    # Unchanged codings are not recreated, because their rows hold the tagged passages and the quote.
    mine.filter(pk__in=[pk for pair, pk in stored.items() if pair not in wanted]).delete()
    Coding.objects.bulk_create(
        Coding(code_id=code, answer_id=answer, coder=user) for answer, code in sorted(wanted - set(stored))
    )
    # Refresh the results pages, which list the themes.
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
    return len(ticks)


def _get_or_create_empty_code(consultation: Consultation) -> Code:
    """Return the special code that marks an answer as read but needing no code."""
    row, _created = Code.objects.get_or_create(
        consultation=consultation, label=queries.EMPTY_CODE_LABEL, defaults={"created_at": clock.now()}
    )
    return row


@transaction.atomic
def create_item_from_codes(
    *,
    consultation: Consultation,
    user: User,
    text: str,
    codes: Iterable[Code],
    type: ItemType = ItemType.SCALE,  # noqa: A002  # same name as the model field
    settings: dict[str, Any] | None = None,
) -> Item:
    """Create an item for a later round, linked to the codes it derives from. At least one code is required."""
    origins = list(codes)
    if not origins:
        raise NotAllowedError(_("Choose the codes that the item comes from."))
    if any(code.consultation_id != consultation.pk for code in origins):
        raise NotAllowedError(_("This code is not in this codebook."))
    item = setup_actions.add_item(
        consultation=consultation, user=user, type=type, text=text, settings=settings, origins=origins
    )
    quotes.copy_theme_quotes(item)
    return item


@transaction.atomic
def set_quotes(*, item: Item, user: User, passages: Iterable[QuotedPassage]) -> list[Quote]:
    """Replace the quotes shown with an item.

    The same quotes also appear under the codes that the item derives from, and are reworded or withdrawn there too.
    Raise NotAllowedError if an author did not consent, or a quote is empty or too long.
    """
    consultation = setup_actions.lock_consultation(item.consultation)
    rules.check_facilitate(consultation, user)
    given = {passage.answer: passage for passage in passages}
    allowed = set(
        Answer.objects.filter(pk__in=list(given), may_quote=True, item__consultation=consultation).values_list(
            "pk", flat=True
        )
    )
    if set(given) - allowed:
        raise NotAllowedError(_("The author of this text has not allowed it to be published."))
    withdrawn = item.quotes.exclude(answer__in=list(given))
    for answer_id in list(withdrawn.values_list("answer", flat=True)):
        quotes.select_copies(answer_id, item.origins.all()).delete()
    withdrawn.delete()
    saved = [_save_quote(item, passage) for passage in given.values()]
    territories_actions.bump_revision(territory_id=consultation.contribution.territory_id)
    return saved


def _save_quote(item: Item, passage: QuotedPassage) -> Quote:
    text = quotes.clean_quote(passage.text)
    if not text:
        raise NotAllowedError(_("Enter the text to publish, or untick the box."))
    if not item.quotes.filter(answer=passage.answer, text=text).exists():
        quotes.select_copies(passage.answer, item.origins.all()).update(text=text)
    fields = {"text": text, "side": Side(passage.side), "said": max(1, passage.count)}
    row, _created = Quote.objects.update_or_create(item=item, answer_id=passage.answer, defaults=fields)
    return row
