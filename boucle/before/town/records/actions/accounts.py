"""Store which of a town's contacts can sign in, and keep one number for both."""

from collections.abc import Collection
from typing import Any

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Lower

from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Holder, Reserve, Role
from boucle.before.town.records import queries
from boucle.before.town.records.actions import contacts, locking
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import identity, phones
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory


def link_accounts(town: Territory, contact_ids: Collection[int] | None = None) -> list[Holder]:
    """Recognise the accounts of these contacts, or of all. Return the holders whose account is newly settled.

    Colleagues share mailboxes, so a match on the mailbox alone lasts only while it has no rival.
    """
    current = queries.select_current_holders(town).annotate(mailbox=Lower("contact__email"))
    taken = current.filter(is_account_settled=True).exclude(account=None).values("account")
    is_near = Q(pk__in=queries.select_members(town).values("pk")) | Q(email__in=current.values("mailbox"))
    users = list(User.objects.filter(is_near, is_active=True).exclude(pk__in=taken))
    unsettled = current.filter(is_account_settled=False).select_related("contact")
    if contact_ids is not None:
        unsettled = unsettled.filter(Q(contact__in=contact_ids) | Q(mailbox__in=[each.email for each in users]))
    holders = list(unsettled) if users else []
    listed = [queries.identify(each.contact, town.country) for each in holders]
    known = [queries.identify(each, town.country) for each in users]
    pairs = identity.pair(listed, known)
    changed = [each for index, each in enumerate(holders) if each.account_id or index in pairs]
    for holder in changed:
        holder.account = None
    for index, other in pairs.items():
        holders[index].account = users[other]
        holders[index].is_account_settled = identity.score_match(listed[index], known[other]) > identity.MAILBOX_ONLY
    Holder.objects.bulk_update(changed, ["account", "is_account_settled"])
    return [each for each in changed if each.is_account_settled]


def choose_account(*, entry: Entry, account: User | None) -> None:
    """Staff say whose account it is, or that the entry's holder has none."""
    if isinstance(entry, Role) and entry.contact_id:
        Holder.objects.filter(town=entry.town_id, account=account.pk if account else 0).update(account=None)
        Holder.objects.filter(contact=entry.contact_id).update(account=account, is_account_settled=True)


def follow_entries(*, entries: list[Entry], verb: EntryVerb, changed: Collection[str], **kwargs: Any) -> None:
    roles = [each for each in entries if isinstance(each, Role | Reserve) and each.contact_id]
    if roles and (verb == EntryVerb.ADDED or "contact" in changed):
        _fill_blanks(link_accounts(roles[0].town, [each.contact_id or 0 for each in roles]))


def follow_scope(*, instance: Scope, created: bool, raw: bool, **kwargs: Any) -> None:
    if created and not raw:
        _fill_blanks(link_accounts(instance.territory))


def follow_user(
    *, instance: User, created: bool, raw: bool, update_fields: Collection[str] | None, **kwargs: Any
) -> None:
    may_be_renamed = update_fields is None or "name" in update_fields
    if may_be_renamed and not (created or raw):
        for town in Territory.objects.filter(pk__in=instance.scopes.values("territory")):
            link_accounts(town)


def finish_upgrade(*, on_progress: Any = None, **kwargs: Any) -> None:
    """A migration may not compare names. `schema.migrate` passes `on_progress` once every table is current."""
    if on_progress is not None:
        for town in Territory.objects.filter(pk__in=Holder.objects.values("town")):
            link_accounts(town)


def follow_contact_phone(*, contact: Contact, old_phone: str, **kwargs: Any) -> None:
    """Give a member the number that replaced theirs in the town's contacts."""
    for holder, user in _list_members(Holder.objects.filter(contact=contact)):
        country = holder.town.country
        listed = queries.identify(contact, country)
        outdated = set(phones.list_numbers(old_phone, country)) - listed.numbers
        if listed.numbers and (not user.phone or queries.identify(user, country).numbers & outdated):
            accounts_actions.set_phone(user=user, phone=queries.pick_phone(listed))


def follow_account_phone(*, user: User, old_phone: str, **kwargs: Any) -> None:
    """Give a member's new number to their contact, in place of the old one."""
    for holder, _user in _list_members(Holder.objects.filter(Holder.IS_CURRENT, account=user)):
        locking.lock_town(holder.town)
        contact = holder.contact
        outdated = set(phones.list_numbers(f"{old_phone}, {user.phone}", holder.town.country))
        kept = [
            each for each in phones.split(contact.phone) if phones.normalize(each, holder.town.country) not in outdated
        ]
        phone = fit(Contact, "phone", ", ".join([user.phone, *kept]))
        contacts.correct_contact(contact, ContactDetails(contact.name, contact.email, phone), user)
        Holder.objects.filter(pk=holder.pk).update(is_self_corrected=True)


def _fill_blanks(holders: list[Holder]) -> None:
    for holder, user in _list_members(Holder.objects.filter(pk__in=[each.pk for each in holders])):
        contact = holder.contact
        if not user.phone:
            accounts_actions.set_phone(
                user=user, phone=queries.pick_phone(queries.identify(contact, holder.town.country))
            )
        Contact.objects.filter(pk=contact.pk).update(
            phone=contact.phone or user.phone, email=contact.email or user.email
        )
        contacts.index_phones(list(Role.objects.filter(contact=contact).select_related("contact")))


def _list_members(holders: QuerySet[Holder]) -> list[tuple[Holder, User]]:
    """Details pass only between a town and its own members."""
    own = holders.filter(is_account_settled=True, account__scopes__territory=F("town"))
    found = dict.fromkeys(own.select_related("town", "contact", "account"))
    return [(each, each.account) for each in found if each.account]
