"""Suggest inviting the people named in a plan. Copy missing contact details between accounts and the directory."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from typing import Any

from boucle.before.plans.activation import recipients
from boucle.before.plans.interview import queries as interview_queries
from boucle.before.plans.models import Plan
from boucle.before.town.models import Person, PersonPhoneKey
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records.actions import contacts, locking
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts.models import Invitation, Scope, User
from boucle.foundation.accounts.registry import Candidate
from boucle.foundation.core import identity, phones
from boucle.foundation.core.identity import Identity
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory

MAX_CANDIDATES = 40
MAX_PHONE_LENGTH = 100
LEADERS = 2  # the mayor and the head of the crisis cell come first in the call order


_pending_copies: ContextVar[set[Plan] | None] = ContextVar("pending_copies", default=None)


def list_candidates(territory: Territory, reader: User | None) -> list[Candidate]:
    """Return the people who could be invited to create an account.

    Those named in the territory's plan come first, in call order, then those entered in an unfinished plan interview.
    """
    plan = recipients.find_own_plan(territory)
    country = territory.country
    people = _list_named_people(plan)[:MAX_CANDIDATES] if plan else []
    if reader and people:
        lifecycle_actions.log_contact_access(contacts=[each.contact for each in people if each.contact], reader=reader)
    first_ids = people[0].entry_ids if people else frozenset()
    found = [
        Candidate(
            each.identify(country),
            each.function,
            is_leader=(each.is_on_call_list and index < LEADERS) or each.stands_in_for_id in first_ids,
        )
        for index, each in enumerate(people)
    ]
    answers = interview_queries.get_answers(territory)
    team = interview_queries.list_team(territory, answers).values() if "team" in answers else ()
    entered = [Identity(**each, country=country) for each in team if each["name"] != each["email"]]
    pairs = identity.pair(entered, [each.identity for each in found])
    for index, other in pairs.items():
        found[other] = replace(found[other], identity=entered[index])
    found += [Candidate(each) for index, each in enumerate(entered) if index not in pairs]
    return [replace(each, identity=replace(each.identity, phone=_pick_phone(each.identity))) for each in found]


def copy_invited_email(*, invitation: Invitation, **kwargs: Any) -> None:
    """Copy an invitation's email address to the invitee's directory entries that have no address."""
    invitee = Identity(invitation.name, invitation.phone, invitation.email, invitation.territory.country)
    for plan in Plan.objects.filter(territory=invitation.territory).select_related("territory"):
        people = _list_named_people(plan)
        for index in identity.pair([invitee], [each.identify(invitee.country) for each in people]).values():
            _fill_email(people[index], invitation.email)


def link_new_member(*, scope: Scope, **kwargs: Any) -> None:
    """Copy missing contact details between a new member's account and the plan's directory, in both directions."""
    if (plan := recipients.find_own_plan(scope.territory)) is None:
        return
    copy_phones_to_accounts(plan)
    people = _list_named_people(plan)
    staff = recipients.list_crisis_staff(plan, scope.territory)
    for index, user in recipients.match_accounts(people, staff, scope.territory.country).items():
        if user == scope.user:
            _fill_email(people[index], user.email)
            _fill_phone(people[index], user.phone)


@contextmanager
def defer_phone_copies() -> Iterator[None]:
    """Copy phone numbers to accounts once, at the end of the block. Each copy reads the whole directory."""
    pending: set[Plan] = set()
    token = _pending_copies.set(pending)
    try:
        yield
    finally:
        _pending_copies.reset(token)
    for plan in pending:
        copy_phones_to_accounts(plan)


def queue_phone_copies(plan: Plan) -> None:
    if (pending := _pending_copies.get()) is None:
        copy_phones_to_accounts(plan)
    else:
        pending.add(plan)


def follow_contact_phone(*, contact: Contact, old_phone: str, **kwargs: Any) -> None:
    """Give a member the number that replaced theirs in the town's contacts."""
    for plan in Plan.objects.filter(sections__persons__contact=contact).select_related("territory").distinct():
        copy_phones_to_accounts(plan, replaced_phone=old_phone)


def follow_account_phone(*, user: User, old_phone: str, **kwargs: Any) -> None:
    """Give a member's new number to the contact that has their email address, in place of the old one."""
    for town in Territory.objects.filter(pk__in=user.scopes.values("territory")):
        outdated = set(phones.list_numbers(f"{old_phone}, {user.phone}", town.country))
        own = records_queries.select_current_holders(town).filter(contact__email__iexact=user.email)
        for contact in (holder.contact for holder in own.select_related("contact")):
            # A town hall's mailbox may be several people's.
            if (
                identity.score_match(
                    recipients.identify(user, town.country), recipients.identify(contact, town.country)
                )
                > identity.MAILBOX_ONLY
            ):
                locking.lock_town(town)
                kept = [
                    each for each in phones.split(contact.phone) if phones.normalize(each, town.country) not in outdated
                ]
                phone = ", ".join([user.phone, *kept])[:MAX_PHONE_LENGTH]
                contacts.correct_contact(contact, ContactDetails(contact.name, contact.email, phone), user)


def copy_phones_to_accounts(plan: Plan, *, replaced_phone: str = "") -> None:
    """Copy phone numbers from the directory to the crisis staff's accounts.

    An account is updated only if it has no number, or if its number is `replaced_phone`.
    """
    country = plan.territory.country
    people = _list_named_people(plan)
    if not people:
        return
    outdated = set(phones.list_numbers(replaced_phone, country))
    staff = recipients.list_crisis_staff(plan, plan.territory)
    for index, user in recipients.match_accounts(people, staff, country).items():
        listed = people[index].identify(country)
        is_outdated = recipients.identify(user, country).numbers & (outdated - listed.numbers)
        if (phone := _pick_phone(listed)) and (not user.phone or is_outdated):
            accounts_actions.set_phone(user=user, phone=phone)


def _list_named_people(plan: Plan) -> list[recipients.ListedPerson]:
    return [each for each in recipients.list_people(plan) if each.entry_ids and each.contact and each.contact.name]


def _fill_email(person: recipients.ListedPerson, email: str) -> None:
    entries = Person.objects.filter(pk__in=person.entry_ids)
    Contact.objects.filter(pk__in=entries.values("contact"), email="").update(email=email)


def _fill_phone(person: recipients.ListedPerson, phone: str) -> None:
    entries = list(Person.objects.filter(pk__in=person.entry_ids, contact__phone=""))
    Contact.objects.filter(pk__in=[each.contact_id for each in entries]).update(phone=phone)
    keys = phones.list_index_keys([phone])
    PersonPhoneKey.objects.bulk_create(PersonPhoneKey(person=each, key=key) for each in entries for key in keys)


def _pick_phone(person: Identity) -> str:
    """Return one number, preferably a mobile, since an account holds only one."""
    number = min(person.mobiles or person.numbers, default="")
    return phones.format_for_display(number, person.country)
