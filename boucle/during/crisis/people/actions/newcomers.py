"""Apply the orders in force to whoever is registered, subscribes or corrects an address after they were given."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from django.db import transaction

from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Stake
from boucle.during.crisis.enums import StatusSource, ZoneKind
from boucle.during.crisis.models import AlertSubscriber, Party, StatusUpdate, Zone
from boucle.during.crisis.people import addresses
from boucle.during.crisis.people.actions import listing, orders, residents, status
from boucle.during.crisis.zones.impact import Impact
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import clock, text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.territories.queries import match_containing


def _iter_orders(territory_id: int) -> Iterator[Impact]:
    zones = Zone.objects.filter(
        match_containing(territory_id, "room__situation__territory"),
        kind=ZoneKind.EVACUATED,
        ended_at=None,
        room__situation__closed_at=None,
    )
    return map(Impact, zones.select_related("room__situation__territory"))


@transaction.atomic
def _order_unlisted(zone: Zone, found: Iterable[residents.Found]) -> None:
    """Staff may have taken a listed party out of the zone, and an order must not put it back."""
    drafts = list(found)
    listed = Party.objects.filter(situation=zone.room_id, key__in=[draft.key for draft, _cannot_leave in drafts])
    # One that another order could not place may be plainly inside this one.
    settled = set(listed.exclude(is_unlocated=True).values_list("key", flat=True))
    if new := [each for each in drafts if each[0].key not in settled]:
        orders.order_parties(zone, new, [])


def add_people(*, people: Sequence[RegisteredPerson], **kwargs: Any) -> None:
    for impact in _iter_orders(people[0].territory_id) if people else ():
        _order_unlisted(impact.zone, residents.iter_people(impact, people))


def follow_sites(*, entries: Sequence[Stake], verb: EntryVerb, changed: dict[str, list[str]], **kwargs: Any) -> None:
    """List the town's new or moved sites, and keep those that are listed in step with their record."""
    if verb == EntryVerb.CHANGED:
        for site in entries:
            _correct_site(site, changed)
    for impact in _iter_orders(entries[0].town_id) if verb in (EntryVerb.ADDED, EntryVerb.CHANGED) else ():
        _order_unlisted(impact.zone, residents.iter_sites(impact, entries))


def _correct_site(site: Stake, changed: dict[str, list[str]]) -> None:
    """The record's head count holds until staff count the site's people themselves."""
    old_name, old_address = (changed.get(name, [getattr(site, name)])[0] for name in ("name", "address"))
    listed = Party.objects.filter(match_containing(site.town_id, "situation__territory"), situation__closed_at=None)
    for party in listed.filter(key=residents.build_site_key(old_name, old_address)).select_related("situation__room"):
        draft = residents.build_site(party.situation.room, site, is_unlocated=party.is_unlocated)
        fields = {name: getattr(draft, name) for name in (*listing.IDENTITY, "lat", "lon")}
        if not listed.filter(situation=party.situation_id, key=draft.key).exists():
            fields["key"] = draft.key
        if site.people and not party.updates.filter(counts__isnull=False).exists():
            fields["size"] = draft.size
        Party.objects.filter(pk=party.pk).update(**fields)
        status.refresh([party.pk])


def add_subscriber(*, subscriber: AlertSubscriber, **kwargs: Any) -> None:
    for impact in _iter_orders(subscriber.territory_id):
        if not _adopt_former_entry(subscriber, impact.zone):
            _order_unlisted(impact.zone, residents.iter_subscribers(impact, [subscriber]))


def _adopt_former_entry(subscriber: AlertSubscriber, zone: Zone) -> bool:
    """Signing up again replaces a subscription. Its household stays one entry, with its history."""
    keys = [f"subscriber:{pk}" for pk in subscriber.replaced.values_list("pk", flat=True)]
    former = Party.objects.filter(situation=zone.room_id, key__in=keys).first()
    if former is None or text.tokenize(former.address) != text.tokenize(subscriber.address):
        return False
    Party.objects.filter(pk=former.pk).update(subscriber=subscriber, key=f"subscriber:{subscriber.pk}")
    return True


def update_registered(*, instance: RegisteredPerson, created: bool, **kwargs: Any) -> None:
    """Follow a correction of the register. This receives `post_save`."""
    parties = Party.objects.filter(contact=instance.contact_id, situation__closed_at=None)
    for party in () if created else parties.select_related("situation__territory"):
        draft = listing.build_registered(party.situation, instance.contact, instance.phones, instance.remarks)
        has_moved = text.tokenize(draft.address) != text.tokenize(party.address)
        Party.objects.filter(pk=party.pk).update(**{name: getattr(draft, name) for name in listing.IDENTITY})
        if has_moved:
            party.address = draft.address
            _follow_move(party, instance)
        status.refresh([party.pk])


def _follow_move(party: Party, person: RegisteredPerson) -> None:
    """A new address outside the zone takes nobody off the list: only a member does, with a reason."""
    if party.is_evacuating:
        addresses.StreetIndex.load(party.situation).place(party)
        Party.objects.filter(pk=party.pk).update(street=party.street, number=party.number, is_unlocated=True)
        note = site_gettext("The address was corrected in the register.")
        status.add_updates([StatusUpdate(party=party, source=StatusSource.STAFF, at=clock.now(), note=note)])
    for zone in addresses.select_evacuated_zones(party.situation):
        if found := list(residents.iter_people(Impact(zone), [person])):
            orders.order_parties(zone, found, [])
