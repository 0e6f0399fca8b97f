"""Put cases on a crisis's list. Somebody whom the commune already follows is not listed a second time."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from django.db import transaction

from boucle.during.cases import events, queries
from boucle.during.cases.actions import links, reports, sharing, status
from boucle.during.cases.engine.statuses import LIFE_SUPPORT
from boucle.during.cases.enums import CaseKind, CaseOrigin
from boucle.during.cases.models import Case, StatusUpdate, identify
from boucle.foundation.core import phones, text
from boucle.foundation.core.actions import bulk_insert
from boucle.foundation.core.columns import fit
from boucle.foundation.core.person_names import build_name_key
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.stored import COLUMNS
from boucle.foundation.territories.addresses.values import Address

IDENTITY = ("name", "name_key", "phones", "address", *COLUMNS, "remarks", "is_fragile")
# Keys made of words, which each commune may have. The others are unique on the site.
LOCAL_ORIGINS = (CaseOrigin.ADDRESS, CaseOrigin.SITE)


def describe(situation: Situation, name: str, numbers: Iterable[str], address: Address, remarks: str) -> dict[str, Any]:
    """Return the `IDENTITY` fields of a case."""
    country = situation.territory.country
    dialable = (each for written in numbers if written for each in _read_numbers(written, country))
    return {
        "name": fit(Case, "name", text.clean_line(name)),
        "name_key": build_name_key(name) if name else "",
        "phones": "\n".join(dict.fromkeys(dialable)),
        **Case.build_columns(address._replace(words=fit(Case, "address", address.words))),
        "remarks": remarks,
        "is_fragile": bool(remarks and LIFE_SUPPORT.search(text.fold(remarks))),
    }


def _read_numbers(written: str, country: str) -> list[str]:
    is_e164 = written.startswith("+") and written[1:].isdecimal()  # parsing thousands of these again takes a second
    return [written] if is_e164 else phones.list_numbers(written, country) or [written]


def build_registered(
    situation: Situation, contact: Contact, numbers: Sequence[str], remarks: str, territory_id: int
) -> Case:
    identity = describe(situation, contact.name, numbers, contact.location, remarks)
    return Case(
        **identify(CaseOrigin.REGISTER, contact.pk),
        kind=CaseKind.PERSON,
        territory_id=territory_id,
        contact=contact,
        **identity,
    )


@transaction.atomic
def add_cases(*, situation: Situation, drafts: Sequence[Case]) -> list[Case]:
    """Return the stored row of each draft, in order, now on the crisis's list.

    A draft is saved only if no crisis of its territory has its key. Without a territory, it gets the crisis's.
    """
    if not drafts:
        return []
    events.list_changing.send(Case, situation=situation)
    stored = _load_stored(situation, [draft.key for draft in drafts])
    found = []
    new = []
    for draft in drafts:
        draft.territory_id = draft.territory_id or situation.territory_id
        same = stored.setdefault(draft.key, [])
        known = next((each for each in same if _is_same_place(each, draft, situation)), None)
        if known is None:
            draft.situation = situation
            draft.headcount = draft.size
            draft.is_at_least = draft.is_size_unknown
            same.append(draft)
            new.append(draft)
        found.append(known or draft)
    bulk_insert(new)
    sharing.share(situation=situation, case_ids=[each.root_id for each in found if each.situation_id != situation.pk])
    links.propose_links(situation, new)
    status.announce(situation.pk)
    return found


def prepare_uncompared(*, situation: Situation, row: Case, report: reports.Report) -> Callable[[], StatusUpdate]:
    """Give a new row its status. Return the function that inserts it inside a transaction, and returns its update.

    Nothing is read under the write lock. The worker later finds the row's order and its lookalikes.
    """
    row.situation = situation
    row.is_uncompared = True
    updates = [reports.build_update(row, row, report)]
    status.set_first_standing(row, updates)

    def insert() -> StatusUpdate:
        bulk_insert([row])
        bulk_insert(updates)
        return updates[0]

    return insert


def _load_stored(situation: Situation, keys: list[str]) -> dict[str, list[Case]]:
    current = queries.select_current(situation)
    stored: dict[str, list[Case]] = {}
    for start in range(0, len(keys), status.CHUNK_SIZE):
        rows = current.filter(key__in=keys[start : start + status.CHUNK_SIZE])
        for case in sorted(rows, key=lambda each: each.situation_id != situation.pk):
            stored.setdefault(case.key, []).append(case)
    return stored


def _is_same_place(stored: Case, draft: Case, situation: Situation) -> bool:
    """A case filed under the group names no commune, as when the group recorded a site that its commune has too."""
    is_unplaced = (stored.situation_id, stored.territory_id) == (situation.pk, situation.territory_id)
    return draft.origin not in LOCAL_ORIGINS or stored.territory_id == draft.territory_id or is_unplaced
