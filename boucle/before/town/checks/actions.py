"""Ask holders to confirm their details, record their answers, and remind coordinators when a check is due."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town import events
from boucle.before.town.checks import queries
from boucle.before.town.enums import Content
from boucle.before.town.models import Holder, Register, Reserve, Role
from boucle.before.town.records import types
from boucle.before.town.records.actions import contacts, locking, successors, verification
from boucle.before.town.records.queries import find_contact_by_name
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock, sms
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.server.queries import mail_server
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories.models import Territory

REMINDER_INTERVAL = timedelta(days=60)


@transaction.atomic
def ask_holders(*, town: Territory, user: User) -> tuple[int, int]:
    """Begin a check, or go on with one that is unfinished. Queue a link for each holder who has not answered.

    Return how many were asked, and how many must be phoned. Nobody is asked twice on the same day.
    """
    accounts_rules.check_coordinate(user, town.pk)
    register = locking.lock_town(town)
    if queries.find_start(town) is None or not any(queries.count_pending(town).values()):
        register.check_started_on = clock.today()
        register.save(update_fields=["check_started_on"])
        events.check_started.send(Territory, town=town)
    holders = list(queries.select_pending_holders(town).filter(has_left=False).select_related("contact"))
    with site_language():
        asked = [holder.pk for holder in holders if _send_link(holder, town)]
    Holder.objects.filter(pk__in=asked).update(asked_on=clock.today())
    return len(asked), len(holders) - len(asked)


def _send_link(holder: Holder, town: Territory) -> bool:
    """The message is useless without its link, or if nothing can carry it."""
    question = _("%(town)s: is your number in the emergency plan still right?") % {"town": town.name}
    if holder.contact.name:  # colleagues may share a mailbox or a duty phone
        question += f" ({holder.contact.name})"
    email = None if mail_server.is_unconfigured() else Email(subject=_("Are your contact details still right?"))
    if not (email and holder.contact.email) and not sms_queries.can_send_links():
        return False
    notified = notify(
        to=[holder.contact],
        key=f"town-check:{holder.pk}:{holder.link_version}:{clock.today()}",
        territory=town,
        text=question if email and holder.contact.email else sms.transliterate(question),
        path=reverse("town:own_check", args=[queries.build_token(holder)]),
        email=email,
        valid_for=queries.LINK_LIFETIME,
    )
    return not notified.unreached


@transaction.atomic
def confirm_holder(
    *, holder: Holder, user: User | None, details: ContactDetails | None = None, seen: str | None = None
) -> None:
    """Record that a holder's details are right, after saving any correction. `user` is None if they say so themselves.

    `seen` is what the form showed, from `format_details`. Raises StaleEntryError if that has changed.
    """
    if user is not None:
        accounts_rules.check_coordinate(user, holder.town_id)
    locking.lock_town(holder.town)
    holder = Holder.objects.select_related("contact", "town").get(pk=holder.pk)
    locking.check_version(queries.format_details(holder), seen)
    is_checking = queries.is_checking(holder.town)
    is_corrected = details is not None and contacts.correct_contact(holder.contact, details, user)
    if is_corrected and user is None:
        Holder.objects.filter(pk=holder.pk).update(is_self_corrected=True)
    Holder.objects.filter(pk=holder.pk).update(checked_on=clock.today(), asked_on=None, has_left=False)
    for model in (Role, Reserve):
        verification.mark_verified(list(model.objects.filter(contact=holder.contact)), user)
    if is_checking:
        _report_completion(holder.town)


@transaction.atomic
def replace_holder(
    *, holder: Holder, user: User, details: ContactDetails, seen: str, ended_scopes: Iterable[Scope]
) -> None:
    """Give all of a holder's roles to a successor. Raises StaleEntryError as `confirm_holder` does."""
    locking.lock_town(holder.town)
    holder = Holder.objects.select_related("contact", "town").get(pk=holder.pk)
    locking.check_version(queries.format_details(holder), seen)
    is_checking = queries.is_checking(holder.town)
    successors.hand_over_roles(holder=holder, user=user, successor=details)
    successors.end_access(scopes=ended_scopes, user=user)
    if successor := find_contact_by_name(holder.town, details.name, holder.contact_id):
        confirm_holder(holder=successor.holder, user=user)
    if is_checking:
        _report_completion(holder.town)


@transaction.atomic
def report_departure(*, holder: Holder) -> None:
    """A holder says that they have left. They are still called until staff name a successor."""
    register = locking.lock_town(holder.town)
    Holder.objects.filter(pk=holder.pk).update(has_left=True)
    for model in (Role, Reserve):
        model.objects.filter(contact=holder.contact_id).update(checked_on=None)
    _remind(register)


@transaction.atomic
def confirm_records(*, town: Territory, user: User, content: str, ids: list[Any]) -> None:
    accounts_rules.check_coordinate(user, town.pk)
    locking.lock_town(town)
    records = types.BY_CONTENT[content].objects.filter(town=town, pk__in=ids)
    is_checking = queries.is_checking(town)
    verification.mark_verified(list(records), user)
    if is_checking and content == Content.DIRECTORY:
        _report_completion(town)


def _report_completion(town: Territory) -> None:
    pending = queries.count_pending(town)
    if not (pending[queries.PEOPLE] or pending[Content.DIRECTORY]):
        events.contacts_confirmed.send(Territory, town=town)


def send_reminders() -> None:
    """Ask each town's coordinators for its check, every two months for as long as something is left."""
    since = clock.today() - REMINDER_INTERVAL
    quiet = Register.objects.exclude(Q(reminded_on__gt=since) | Q(check_started_on__gt=since))
    for register in quiet.select_related("town"):
        if any(queries.count_pending(register.town).values()):
            _remind(register)


@transaction.atomic
def _remind(register: Register) -> None:
    town = register.town
    with site_language():
        notify(
            to=list_nearest_coordinators(town.pk),
            key=f"town-check-due:{town.pk}:{clock.today()}",
            territory=town,
            text=_("%(town)s: it is time to check the contacts, places and equipment of the plan.")
            % {"town": town.name},
            path=reverse("town:check", args=[town.slug]),
            email=Email(subject=_("The yearly check is due")),
        )
    Register.objects.filter(pk=register.pk).update(reminded_on=clock.today())
