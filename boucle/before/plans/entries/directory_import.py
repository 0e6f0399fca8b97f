"""Derive the deputies and the call order of an imported directory."""

import re
from collections.abc import Sequence

from django.utils.translation import gettext as _

from boucle.before.plans.entries.actions.editing import EntryDraft
from boucle.before.plans.models import Entry
from boucle.foundation.core.text import tokenize
from boucle.foundation.lifecycle.actions import ContactDetails

PHONE = re.compile(r"\+?\d[\d\s./-]{6,}\d")
MAX_RANKED = 30  # a longer list is an address book, not a crisis team to call out


def build_deputies(principals: Sequence[Entry], drafts: Sequence[EntryDraft], cells: Sequence[str]) -> list[EntryDraft]:
    """Build a draft entry for each deputy named in `cells`.

    If a deputy also has their own row in the file, that row's contact details are reused.
    """
    contacts = {
        frozenset(tokenize(label)): draft.contact
        for draft in drafts
        if draft.contact
        for label in (draft.fields["function"], draft.contact.name)
        if label
    }
    deputies = []
    for principal, cell in zip(principals, cells, strict=True):
        if not tokenize(cell):
            continue
        name = " ".join(PHONE.sub("", cell).replace("()", "").split()).strip(" ,;:/–-")
        own = contacts.get(frozenset(tokenize(name)), ContactDetails(name=name[:80]))
        phone = ", ".join(PHONE.findall(cell))[:100] or own.phone
        function = _("Deputy: %(function)s") % {"function": principal}
        fields = {"function": function[:120], "stands_in_for": principal}
        deputies.append(EntryDraft(fields, ContactDetails(name=own.name, phone=phone, email=own.email)))
    return deputies


def rank_in_file_order(drafts: list[EntryDraft], principals: Sequence[str]) -> bool:
    """Set the call order from the order of the rows, and return whether any draft was ranked.

    Deputies and people without a name or phone number are not ranked.
    """
    ranked = [
        index
        for index, draft in enumerate(drafts)
        if draft.contact and draft.contact.name and draft.contact.phone and not principals[index]
    ]
    if len(ranked) > MAX_RANKED:
        return False
    for rank, index in enumerate(ranked, start=1):
        drafts[index] = EntryDraft({**drafts[index].fields, "rank": rank}, drafts[index].contact)
    return bool(ranked)
