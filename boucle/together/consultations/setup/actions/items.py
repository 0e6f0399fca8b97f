"""Import items in bulk and reorder them before they are asked."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.setup.actions.consultation import check_never_asked, create_item, lock_consultation


@dataclass(frozen=True)
class ImportResult:
    created: list[Item]
    duplicates: list[str]


@transaction.atomic
def import_items(
    *,
    consultation: Consultation,
    user: User,
    type: ItemType,  # noqa: A002  # the field's name
    lines: Iterable[str],
    settings: dict[str, Any] | None = None,
) -> ImportResult:
    """Create one item per line, skipping existing texts, so that importing again adds nothing."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_not_closed(locked)
    folded = {core_text.fold(text) for text in locked.items.values_list("text", flat=True)}
    created = []
    duplicates = []
    for line in filter(None, map(core_text.clean_line, lines)):
        if core_text.fold(line) in folded:
            duplicates.append(line)
            continue
        folded.add(core_text.fold(line))
        created.append(create_item(locked, ItemType(type), line, settings=settings or {}))
    if not created and not duplicates:
        raise NotAllowedError(_("Enter one question per line."))
    return ImportResult(created, duplicates)


@transaction.atomic
def move_item(*, item: Item, user: User, is_up: bool) -> Item:
    """Move an item up or down, by swapping it with the nearest item that has not been asked.

    Raise NotAllowedError if the item itself has been asked.
    """
    consultation = lock_consultation(item.consultation)
    rules.check_facilitate(consultation, user)
    check_never_asked(item)
    others = consultation.items.exclude(asked__round__opened_at__isnull=False)
    neighbour = others.filter(number__lt=item.number).last() if is_up else others.filter(number__gt=item.number).first()
    if neighbour is None:
        return item
    old_number = item.number
    new_number = neighbour.number
    # Numbers must stay unique during the swap.
    spare_number = (consultation.items.order_by("number").last() or item).number + 1
    for moved, number in ((item, spare_number), (neighbour, old_number), (item, new_number)):
        moved.number = number
        moved.save(update_fields=["number"])
    return item
