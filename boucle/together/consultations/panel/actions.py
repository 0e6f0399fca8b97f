"""Invite, sign up, remind and remove panellists (invited people), and change their group or email address."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.personal_data.actions import endings
from boucle.foundation.personal_data.registry import Rows
from boucle.together.consultations import queries, rules
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import attendance, participants
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation, Group, Panellist, Round
from boucle.together.consultations.panel import emails
from boucle.together.consultations.setup import actions as setup_actions


@dataclass(frozen=True)
class Invitation:
    """A panellist and their access code. Only the code's hash is stored, so the code must be emailed or printed now."""

    panellist: Panellist
    code: str
    is_new: bool
    shares_email: bool = False  # somebody else on the panel has the same address


@transaction.atomic
def invite_person(
    *, consultation: Consultation, user: User, details: ContactDetails, group: Group | None = None
) -> Invitation:
    """Invite a person, unless they are already on the panel.

    A person is recognised by email address and name together, because a household may share an address. A person
    without an address is recognised by name and group.

    The invitation is sent at once if a round is open, and otherwise when the next round opens. Raise NotAllowedError if
    both name and email are missing, or if the consultation is closed.
    """
    rules.check_facilitate(consultation, user)
    rules.check_not_closed(consultation)
    if not details:
        raise NotAllowedError(_("Enter a name or an email address."))
    candidates = _list_candidates(consultation, details, group)
    for panellist in candidates:
        if _match_or_set_name(panellist, details.name):
            return Invitation(panellist, "", False)
    return replace(_create_panellist(consultation, details, group), shares_email=bool(candidates))


def _match_or_set_name(panellist: Panellist, name: str) -> bool:
    """Return whether `name` may be this panellist's, and save it if they have no name yet.

    An empty name on either side matches. Word order is ignored.
    """
    contact = panellist.contact
    if contact is None or not name:
        return True
    if not contact.name:
        contact.name = name
        contact.save(update_fields=["name"])
    return sorted(text.tokenize(contact.name)) == sorted(text.tokenize(name))


def _create_panellist(consultation: Consultation, details: ContactDetails, group: Group | None) -> Invitation:
    code = codes.generate_code()
    contact = lifecycle_actions.save_contact(
        contribution=consultation.contribution, purpose=Purpose.PANEL, details=details
    )
    panellist = Panellist.objects.create(
        consultation=consultation,
        group=group,
        contact=contact,
        code_hash=codes.hash_for_panellist(code),
        invited_on=clock.today(),
    )
    emails.send_invitation(panellist, code, queries.find_open_round(consultation))
    return Invitation(panellist, code, True)


@transaction.atomic
def sign_up(*, consultation: Consultation, email: str, group: Group | None = None) -> None:
    """Email an access code to someone who signs up. An address that is already invited gets a new link.

    Raise NotAllowedError unless sign-up by email is enabled and a round is open.
    """
    locked = setup_actions.lock_consultation(consultation)
    if locked.access != Access.MAIL:
        raise NotAllowedError(_("This consultation is by invitation only: enter your code."))
    validators.require_open_round(queries.find_open_round(locked))
    details = ContactDetails(email=email)
    panellists = _list_candidates(locked, details, group)
    if not panellists:
        _create_panellist(locked, details, group)
    for panellist in panellists:
        if panellist.left_on is None:
            emails.send_new_link(panellist)


def _list_candidates(consultation: Consultation, details: ContactDetails, group: Group | None) -> list[Panellist]:
    panel = consultation.panel.select_related("contact")
    if details.email:
        return list(panel.filter(contact__email__iexact=details.email))
    if not details.name:
        return []
    return list(panel.filter(contact__email="", contact__name__iexact=details.name, group=group))


@transaction.atomic
def remind_nonrespondents(*, round: Round, user: User) -> int:  # noqa: A002  # the model's name
    """Email a reminder to each panellist who has not answered, at most once a day, and return how many were queued.

    Raise NotAllowedError if there is currently nothing to answer.
    """
    rules.check_facilitate(round.consultation, user)
    validators.require_open_round(round)
    if not consent_rules.expects_responses(round.consultation):
        raise NotAllowedError(_("Nothing is asked of people at this step: remind them at the next one."))
    return send_reminders(round)


def send_reminders(round_: Round) -> int:
    today = clock.today()
    nonrespondents = [
        panellist
        for panellist in queries.select_nonrespondents(round_)
        if panellist.reminded_on != today and panellist.contact and panellist.contact.email
    ]
    for panellist in nonrespondents:
        panellist.reminded_on = today
        panellist.save(update_fields=["reminded_on"])
    emails.send_reminders(nonrespondents, round_)
    return len(nonrespondents)


@transaction.atomic
def issue_extra_code(*, panellist: Panellist, user: User) -> Invitation:
    """Issue another access code, and email it if possible. Earlier codes remain valid.

    The facilitator sees the same result whether or not the panellist has answered.
    """
    rules.check_facilitate(panellist.consultation, user)
    rules.check_not_closed(panellist.consultation)
    code = participants.issue_codes([panellist])[panellist.pk]
    if panellist.left_on is None and panellist.consultation.opened_at is not None:
        emails.send_code(panellist, code, dedupe_key=f"renewed:{codes.hash_for_panellist(code)[:16]}")
    return Invitation(panellist, code, False)


@transaction.atomic
def opt_out(*, panellist: Panellist, is_struck: bool = False) -> None:
    """Stop emailing a panellist. Their answers remain, anonymously."""
    panellist.left_on = panellist.left_on or attendance.get_privacy_safe_date(panellist)
    panellist.is_struck |= is_struck
    panellist.save(update_fields=["left_on", "is_struck"])
    is_date_secret = panellist.consultation.is_anonymous and not is_struck  # an ending is dated
    if panellist.contact and not is_date_secret:
        endings.record_rows("panel", panellist.contact, is_struck=is_struck)


@transaction.atomic
def remove_panellist(*, panellist: Panellist, user: User) -> None:
    """Remove a panellist on the facilitator's behalf. Unlike an opt-out, a removal always shows in the panel list."""
    rules.check_facilitate(panellist.consultation, user)
    opt_out(panellist=panellist, is_struck=True)


@transaction.atomic
def cancel_invitations(*, consultation: Consultation, user: User, ids: Sequence[int]) -> None:
    """Delete panellists and their contacts. Refused once the consultation has opened, since invitations have left."""
    locked = setup_actions.lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    if locked.opened_at:
        raise NotAllowedError(_("This import can no longer be undone."))
    panel = locked.panel.filter(pk__in=ids)
    contacts = list(panel.values_list("contact", flat=True))
    panel.delete()
    Contact.objects.filter(pk__in=contacts).delete()


def change_group(*, panellist: Panellist, group: Group | None) -> None:
    panellist.group = group
    panellist.save(update_fields=["group"])


@transaction.atomic
def change_email(*, panellist: Panellist, contact: Contact, email: str) -> None:
    """Revoke a panellist's access codes, and invite them at a new address."""
    for template in (Template.PANEL_INVITATION, Template.PANEL_REMINDER):
        messages_actions.delete_emails(template=template, contacts=Contact.objects.filter(pk=contact.pk))
    contact.email = email
    contact.save(update_fields=["email"])
    code = codes.generate_code()
    panellist.code_hash = codes.hash_for_panellist(code)
    panellist.save(update_fields=["code_hash"])
    panellist.passes.all().delete()
    emails.send_invitation(panellist, code, queries.find_open_round(panellist.consultation))


def replay_opt_outs(contacts: Rows, is_struck: bool) -> None:
    """Make these contacts leave their panels again, after a restore."""
    for contact in contacts:
        opt_out(panellist=contact.panellist, is_struck=is_struck)
