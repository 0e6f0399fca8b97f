"""Put parties on the list, link those that are the same, and log and purge their names."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import timedelta
from functools import cache
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import AlertChannel, PartyKind
from boucle.during.crisis.models import AlertSubscriber, Party, PartyAccess
from boucle.during.crisis.people import queries
from boucle.during.crisis.people.actions import status
from boucle.during.crisis.shelters import matching
from boucle.during.crisis.shelters.queries import build_name_key
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.models.calls import LIFE_SUPPORT
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones, text
from boucle.foundation.core.actions import bulk_insert, bulk_update
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation

SAME_READING = timedelta(minutes=10)  # a page that refreshes itself is logged once in this time
IDENTITY = ("name", "name_key", "phones", "address", "remarks", "is_fragile")
KIND_PRECEDENCE = (PartyKind.SITE, PartyKind.PERSON, PartyKind.HOUSEHOLD)  # for the row that stands for a group


def describe(situation: Situation, name: str, numbers: Iterable[str], address: str, remarks: str) -> dict[str, Any]:
    """Return the `IDENTITY` fields of a party."""
    country = situation.territory.country
    dialable = (each for written in numbers if written for each in _read_numbers(written, country))
    return {
        "name": text.clean_line(name)[:160],
        "name_key": build_name_key(name) if name else "",
        "phones": "\n".join(dict.fromkeys(dialable)),
        "address": address[:200],
        "remarks": remarks,
        "is_fragile": bool(remarks and LIFE_SUPPORT.search(text.fold(remarks))),
    }


def _read_numbers(written: str, country: str) -> list[str]:
    is_e164 = written.startswith("+") and written[1:].isdecimal()  # parsing thousands of these again takes a second
    return [written] if is_e164 else phones.list_numbers(written, country) or [written]


def build_registered(situation: Situation, contact: Contact, numbers: Sequence[str], remarks: str) -> Party:
    identity = describe(situation, contact.name, numbers, contact.street, remarks)
    return Party(key=f"register:{contact.pk}", kind=PartyKind.PERSON, contact=contact, **identity)


def build_subscriber(situation: Situation, subscriber: AlertSubscriber) -> Party:
    numbers = [subscriber.destination] * (subscriber.channel in (AlertChannel.SMS, AlertChannel.CALL))
    numbers += subscriber.other_numbers
    identity = describe(situation, subscriber.name, numbers, subscriber.address, subscriber.remarks)
    point = {"lat": subscriber.lat, "lon": subscriber.lon}
    return Party(
        key=f"subscriber:{subscriber.pk}", kind=PartyKind.HOUSEHOLD, subscriber=subscriber, **point, **identity
    )


@transaction.atomic
def add_parties(*, situation: Situation, drafts: Sequence[Party]) -> list[Party]:
    """Return the stored party of each draft, in order. A draft whose key is not listed yet is saved, and returned."""
    if not drafts:
        return []
    actions.lock_room(actions.get_or_create_room(situation))
    listed = Party.objects.filter(situation=situation)
    stored: dict[str, Party] = {}
    for start in range(0, len(drafts), status.CHUNK_SIZE):
        keys = [draft.key for draft in drafts[start : start + status.CHUNK_SIZE]]
        stored |= {party.key: party for party in listed.filter(key__in=keys)}
    new = [draft for draft in drafts if stored.setdefault(draft.key, draft) is draft]
    for party in new:
        party.situation, party.headcount = situation, party.size
    bulk_insert(new)
    propose_links(situation, new)
    status.announce(situation.pk)
    return [stored[draft.key] for draft in drafts]


def propose_links(situation: Situation, parties: Sequence[Party]) -> None:
    """Mark each party that has the phone number or the name of another, or comes from a site.

    Only a person may confirm it.
    """
    if not any(party.name or party.phones for party in parties):
        return
    index, read_name = defaultdict(list), cache(matching.Name)
    named = Party.objects.filter(situation=situation).exclude(name="", phones="")
    for row in named.values_list("pk", "key", "name", "phones", "merged_into", named=True):
        for token in {*read_name(row.name).spellings, *row.phones.splitlines()}:
            index[token].append(row)
    new_ids = {party.pk for party in parties}
    sites = list(Party.objects.filter(situation=situation, kind=PartyKind.SITE))
    for party in parties:
        name, numbers = read_name(party.name), set(party.phones.splitlines())
        scores = {
            row.merged_into or row.pk: score
            for token in name.spellings | numbers
            for row in index[token]
            if (row.pk < party.pk or row.pk not in new_ids)
            and row.merged_into != party.pk
            and _may_be_same(party.key, row.key)
            if (
                score := _score(name, read_name(row.name), shares_phone=not numbers.isdisjoint(row.phones.splitlines()))
            )
        }
        party.similar_to_id = max(scores, key=lambda pk: (scores[pk], -pk), default=None)
        if party.stay_id and not scores:
            party.similar_to_id = next((site.pk for site in sites if _comes_from(party, site)), None)
    bulk_update([party for party in parties if party.similar_to_id], ["similar_to"])


def _comes_from(stay: Party, site: Party) -> bool:
    """A camper gives the campsite, or its address, as their own."""
    words = set(text.tokenize(f"{stay.name} {stay.address}"))
    keys = (
        {word for word in text.tokenize(each) if word[3:] or word.isdecimal()} for each in (site.name, site.address)
    )
    return any(key and key <= words for key in keys)


def _may_be_same(key: str, other: str) -> bool:
    """Each register already has one entry for each person; only forms can be sent twice."""
    origin = key.partition(":")[0]
    return origin in ("self", "staff") or origin != other.partition(":")[0]


def _score(name: matching.Name, other: matching.Name, *, shares_phone: bool) -> int:
    is_within, contains = name.is_within(other), other.is_within(name)
    return 2 * shares_phone + (is_within or contains) + 2 * (is_within and contains)


@transaction.atomic
def link(*, party: Party, other: Party) -> Party:
    """Count two parties as one from now on, and return it. Both histories are kept."""
    actions.lock_room(actions.get_or_create_room(party.situation))
    rows = Party.objects.filter(pk__in=[party.pk, other.pk], situation=party.situation_id)
    roots = Party.objects.filter(pk__in={row.merged_into_id or row.pk for row in rows})
    if len(rows) < 2 or roots.filter(queries.IS_ADDRESS).exists():
        raise NotAllowedError(_("These two entries cannot be linked."))
    kept, *rest = sorted(roots, key=lambda row: (KIND_PRECEDENCE.index(row.kind), row.contact_id is None, row.pk))
    for merged in rest:
        Party.objects.filter(queries.match_group(merged)).update(merged_into=kept, similar_to=None)
        Party.objects.filter(similar_to=merged).update(similar_to=kept)
        if merged.instruction and not kept.is_evacuating:
            _copy(merged, kept, "zone_id", "instruction", "is_unlocated", "street", "number", "lat", "lon")
        kept.phones = "\n".join(dict.fromkeys([*kept.phones.splitlines(), *merged.phones.splitlines()]))
        kept.address, kept.is_fragile = kept.address or merged.address, kept.is_fragile or merged.is_fragile
        kept.save()
    Party.objects.filter(Q(similar_to=kept) | Q(similar_to__merged_into=kept), pk=kept.pk).update(similar_to=None)
    return status.refresh([kept.pk])[0]


def _copy(source: Party, target: Party, *names: str) -> None:
    for name in names:
        setattr(target, name, getattr(source, name))


@transaction.atomic
def separate(*, party: Party, other: Party) -> None:
    """Count two parties separately: reject a proposed link, or undo a confirmed one."""
    pair = [party.pk, other.pk]
    Party.objects.filter(pk__in=pair, similar_to__in=pair).update(similar_to=None)
    Party.objects.filter(pk__in=pair, merged_into__in=pair).update(merged_into=None)
    status.refresh(pair)


def log_access(*, situation: Situation, parties: Iterable[Party], user: User | None, team: str = "") -> None:
    named = [party for party in parties if party.name or party.phones]
    if not named:
        return
    recent = situation.party_accesses.filter(user=user, team=team, at__gt=clock.now() - SAME_READING)
    seen = {pk for ids in recent.values_list("party_ids", flat=True) for pk in ids}
    if new := [party for party in named if party.pk not in seen]:
        ids = [party.pk for party in new]
        PartyAccess.objects.create(situation=situation, user=user, team=team, party_ids=ids, at=clock.now())
        if contacts := [party.contact_id for party in new if party.contact_id]:
            people = RegisteredPerson.objects.filter(contact__in=contacts).select_related("territory", "contact")
            register_actions.log_view(people=people, user=user)
