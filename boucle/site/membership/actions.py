"""Log the download of a commune's archive, make it leave or stay, and erase it once its delay has passed."""

import logging
from datetime import timedelta

from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town.records import types
from boucle.commons.opendata.models import ApiKey
from boucle.during.cases.models import Listing
from boucle.during.crisis.models import Source
from boucle.during.mutual_aid.enums import Access
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.enums import Operation
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Departure, Territory
from boucle.site.departures.queries import select_outsiders
from boucle.site.membership import queries, rules, tables

logger = logging.getLogger(__name__)
ERASURE_DELAY = timedelta(days=60)


@transaction.atomic
def log_download(*, commune: Territory, user: User) -> None:
    """Log that a user reads the commune's register and all its contacts. Raise if they may not."""
    rules.check_download(user, commune)
    registered = Contact.objects.filter(pk__in=RegisteredPerson.objects.filter(territory=commune).values("contact"))
    register_actions.log_access(territory=commune, user=user, action=Access.VIEW, contacts=registered.only("pk"))
    contacts = list(tables.select_contacts(commune).only("pk"))
    lifecycle_actions.log_contact_access(contacts=contacts, reader=user)
    erasure.log_access(territory=commune, user=user, operation=Operation.EXPORT, count=len(contacts))


@transaction.atomic
def leave_group(*, commune: Territory, user: User, address: str, phone: str, website: str = "") -> Departure:
    """End the group's access and the commune's public pages now, and set the day of its erasure."""
    accounts_rules.check_speak_for(user, commune.pk)
    commune = Territory.objects.select_for_update(no_key=True).get(pk=commune.pk)
    if not commune.is_current_guest:
        raise NotAllowedError(_("This commune is not hosted by a group."))
    if obstacle := rules.find_obstacle(commune):
        raise NotAllowedError(obstacle)
    departure = Departure.objects.create(
        territory=commune,
        left_at=clock.now(),
        former_access=commune.group_access,
        address=address,
        phone=phone,
        website=website,
        erase_on=clock.today() + ERASURE_DELAY,
    )
    territories_actions.set_group_access(commune=commune, access=GroupAccess.NONE)
    subject = _("%(commune)s has left the site") % {"commune": commune.name}
    text = _("Its residents no longer get alerts from it. Its personal data will be erased on %(day)s.")
    _notify(departure, "left", subject, text % {"day": formatting.format_date(departure.erase_on)}, by=user)
    return departure


@transaction.atomic
def cancel_departure(*, commune: Territory, user: User) -> None:
    accounts_rules.check_speak_for(user, commune.pk)
    departure = Departure.objects.select_for_update().filter(territory=commune, erasure_started_at=None).first()
    if departure is None:
        raise NotAllowedError(_("There is no departure to cancel."))
    subject = _("%(commune)s stays on the site") % {"commune": commune.name}
    _notify(departure, "stayed", subject, _("Its pages and alerts work again, and nothing was erased."), by=user)
    territories_actions.set_group_access(commune=commune, access=GroupAccess(departure.former_access))


def erase_due() -> int:
    """Erase the communes whose day has come, and return how many. One that fails does not hold up the others."""
    count = 0
    for departure in queries.select_due_departures():
        try:
            count += _erase(departure)
        except Exception:
            logger.exception("a commune that left could not be erased")
    return count


def _erase(departure: Departure) -> bool:
    commune = departure.territory
    row = Departure.objects.filter(pk=departure.pk)
    followed = Listing.objects.filter(case__territory=commune, situation__nature=Nature.REAL, situation__closed_at=None)
    if rules.find_obstacle(commune) or followed.exists():
        return False
    if not row.update(erasure_started_at=clock.now()):  # it was cancelled just now
        return False
    _withdraw_content(commune)
    # Listed first, because erasing a record cuts its link to its contact.
    contacts = list(tables.select_contacts(commune).values_list("pk", flat=True))
    own = [each for each in tables.iter_tables(commune) if each.model not in (User, Contact)]
    erasure.erase_territory(territory=commune, tables=own, spared_contacts=tables.select_foreign_contacts(commune))
    for start in range(0, len(contacts), erasure.BATCH_SIZE):
        Contact.objects.filter(pk__in=contacts[start : start + erasure.BATCH_SIZE]).delete()
    with transaction.atomic():
        _end_accounts(commune)
        row.update(erased_at=clock.now())
        subject = _("The personal data of %(commune)s is erased") % {"commune": commune.name}
        _notify(departure, "erased", subject, _("Earlier backups hold it until they are deleted."))
    return True


def _withdraw_content(commune: Territory) -> None:
    """Take out of every list what is about to lose its text, and stop what would bring in more."""
    live = Contribution.objects.filter(territory=commune, state__in=(State.PROPOSED, State.RETURNED, State.PUBLISHED))
    for contribution in live:
        lifecycle_actions.archive(contribution=contribution, by=lifecycle_rules.SYSTEM)
    for each in types.TYPES:
        each.objects.filter(town=commune).update(is_retired=True)
    Source.objects.filter(territory=commune).update(is_on=False)
    ApiKey.objects.filter(territory=commune, revoked_at=None).update(revoked_at=clock.now())


def _end_accounts(commune: Territory) -> None:
    """End the members' access. Erase the accounts of those who have no other use for the site."""
    here = Territory.objects.filter(pk=commune.pk)
    members = list(User.objects.filter(scopes__territory=commune).distinct())
    members += select_outsiders(here)
    for member in members:
        accounts_actions.revoke_access(user=member, places=here)
    Invitation.objects.filter(territory=commune).delete()
    busy = set(select_outsiders(Territory.objects.exclude(pk=commune.pk)))
    for member in members:
        if not (member.is_staff or member in busy or member.scopes.exists()):
            accounts_actions.erase_account(user=member)


def _notify(departure: Departure, event: str, subject: str, text: str, by: User | None = None) -> None:
    """Tell the coordinators of the commune and of its group."""
    commune = departure.territory
    ranks = accounts_queries.list_responsible(commune.pk, Q(post=Post.COORDINATOR), access=GroupAccess.NONE)
    notify(
        to=[user for rank in ranks for user in rank],
        key=f"commune-{event}:{commune.pk}:{departure.left_at.isoformat()}",
        territory=territories_queries.find_group(commune),
        text=f"{subject}. {text}",
        path=reverse("site:territory", args=[commune.slug]),
        email=Email(subject=subject),
        by=by,
    )
