"""Publish, reword and withdraw quotes from open answers.

A theme is a Code: a label given to answers. A quote is stored once under its theme, and once for each item derived from
that theme.
"""

from collections.abc import Iterable
from uuid import UUID

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.models import Code, Coding, Item, Quote

MAX_QUOTE_LENGTH = 600


def clean_quote(text: str) -> str:
    cleaned = core_text.clean_line(text)
    if len(cleaned) > MAX_QUOTE_LENGTH:
        raise NotAllowedError(_("Shorten this text: at most 600 characters are shown."))
    return cleaned


def select_copies(answer_id: UUID, codes: Iterable[Code]) -> QuerySet[Quote]:
    """Select the quotes of one answer that appear under these themes (`codes`) or beside items derived from them."""
    applied = Coding.objects.filter(answer=answer_id, code__in=codes)
    items = Item.objects.filter(origins__in=applied.values("code"))
    return Quote.objects.filter(Q(coding__in=applied) | Q(item__in=items), answer=answer_id)


def set_theme_quote(coding: Coding, text: str) -> None:
    """Publish or reword the quote of a coded answer. An empty `text` withdraws the quote."""
    copies = select_copies(coding.answer_id, [coding.code])
    if not text:
        copies.delete()
    elif not copies.update(text=text):
        Quote.objects.create(answer_id=coding.answer_id, coding=coding, text=text)
        for item in coding.code.items.all():
            Quote.objects.create(answer_id=coding.answer_id, item=item, text=text)


def copy_theme_quotes(item: Item) -> None:
    """Copy the published quotes of a new item's themes to that item."""
    for quote in Quote.objects.filter(coding__code__items=item):
        Quote.objects.get_or_create(answer_id=quote.answer_id, item=item, defaults={"text": quote.text})
