"""Save personal data, log access to it and purge it after its retention date."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta

from django.db import transaction
from django.utils import timezone

from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Purpose, State
from boucle.foundation.lifecycle.models import Contact, ContactReading, Contribution
from boucle.foundation.personal_data.actions import access_log
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.values import Address

RETENTION_AFTER_SITUATION = timedelta(days=90)
RETENTION_WITHOUT_SITUATION = timedelta(days=400)
RETAIN_INDEFINITELY = date.max  # the retention date of a contact whose request is still open


@dataclass(frozen=True)
class ContactDetails:
    name: str = ""
    email: str = ""
    phone: str = ""
    street: str = ""

    def __bool__(self) -> bool:
        return bool(self.email or self.phone or self.name)


@dataclass(frozen=True)
class HomeDetails(ContactDetails):
    """Details from a form that has read their `street`."""

    location: Address | None = field(default=None, compare=False, repr=False)

    def __bool__(self) -> bool:
        """An address is enough to send help."""
        return bool(self.street) or super().__bool__()


def compute_retention_date(contribution: Contribution | None) -> date:
    """Return the date until which a contact is kept.

    - Closed situation: 90 days after the closing.
    - Open situation: 90 days after the day on which staff must next decide whether to close it (`end_review_on`).
    - No situation: 400 days from today.
    """
    situation = contribution.situation if contribution else None
    return clock.today() + RETENTION_WITHOUT_SITUATION if situation is None else _get_retention_date(situation)


def update_retention(*, situation: Situation) -> None:
    """Recompute how long a situation's contacts are kept, after it closes or reopens.

    The contact of an unresolved request for help is skipped: it is kept until the request is resolved. The authors of
    published listings are kept for over a year, so that the next crisis can ask them whether these still hold.
    """
    contacts = Contact.objects.filter(contribution__situation=situation).exclude(keep_until=RETAIN_INDEFINITELY)
    contacts.update(keep_until=_get_retention_date(situation))
    if situation.is_closed and situation.keeps_authors and situation.nature in PUBLIC_NATURES:
        listed = {"contribution__kind__in": registry.list_reusable_kinds(), "contribution__state": State.PUBLISHED}
        contacts.filter(purpose=Purpose.AUTHOR, **listed).update(keep_until=compute_retention_date(None))


def _get_retention_date(situation: Situation) -> date:
    end = (
        timezone.localdate(situation.closed_at) if situation.closed_at else max(situation.end_review_on, clock.today())
    )
    return end + RETENTION_AFTER_SITUATION


@transaction.atomic(savepoint=False)
def save_contact(
    *,
    contribution: Contribution | None,
    purpose: Purpose,
    details: ContactDetails,
    known: Contact | None = None,
) -> Contact | None:
    """Save `details` in a contact and return the contact. Return None if `details` is empty.

    Pass `known` to update a given contact. Otherwise the author's existing contact is updated, or a new one is created.
    """
    if not details:
        return None
    contact = known
    if contact is None and contribution is not None and purpose == Purpose.AUTHOR:
        contact = contribution.contacts.filter(purpose=purpose).first()
    return save_details(contact or build_contact(contribution, purpose), details)


def build_contact(contribution: Contribution | None, purpose: Purpose) -> Contact:
    return Contact(contribution=contribution, purpose=purpose, consent_at=clock.now())


def save_details(contact: Contact, details: ContactDetails) -> Contact:
    core_actions.save(set_details(contact, details))
    return contact


def set_details(contact: Contact, details: ContactDetails) -> Contact:
    contact.name = details.name
    contact.email = text.clean_email(details.email)
    contact.phone = details.phone
    contact.street = details.street
    if isinstance(details, HomeDetails) and details.location:
        contact.location = details.location._replace(words=details.street)
    else:
        contact.store_location()
    contact.keep_until = compute_retention_date(contact.contribution)
    return contact


@transaction.atomic
def access_contacts(*, contribution: Contribution, reader: User) -> list[Contact]:
    """Return a contribution's contacts and log the access; raise ForbiddenError outside the reader's scope."""
    if not rules.can_read_contact(contribution, reader):
        raise rules.ForbiddenError(rules.get_out_of_scope_message())
    contacts = list(contribution.contacts.all())
    log_contact_access(contacts=contacts, reader=reader)
    return contacts


def log_contact_access(*, contacts: Iterable[Contact], reader: User, is_live: bool = False) -> None:
    """Log that `reader` saw these contacts. The caller must already have checked permissions."""
    access_log.record(ContactReading, ({"contact_id": each.pk} for each in contacts), is_live=is_live, reader=reader)


@transaction.atomic(savepoint=False)
def renew_retention(*, contacts: Iterable[Contact]) -> None:
    """Restart the retention period of these contacts, skipping any that belongs to a contribution."""
    ids = [contact.pk for contact in contacts if contact.contribution_id is None]
    Contact.objects.filter(pk__in=ids).update(keep_until=compute_retention_date(None))


@transaction.atomic
def purge_contacts() -> int:
    """Delete expired contacts and return how many.

    An author's contact is kept while their contribution is published and its situation is not closed.
    """
    expired = Contact.objects.filter(keep_until__lt=clock.today()).exclude(
        purpose=Purpose.AUTHOR,
        contribution__state=State.PUBLISHED,
        contribution__situation__closed_at__isnull=True,
    )
    count = expired.count()
    expired.delete()
    return count
