"""Handle what visitors send about a fiche (an initiative's public page).

A *report* flags a problem. A *relayed message* is emailed to the author. A *claim* is an organisation's request to own
the fiche.
"""

from datetime import timedelta
from uuid import UUID

from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.initiatives import rules
from boucle.during.initiatives.models import Claim, Report
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, ids
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.territories import actions as territories_actions

SENDER_RETENTION = timedelta(days=7)


@transaction.atomic
def create_report(
    *,
    contribution: Contribution,
    text: str,
    form_key: UUID,
    is_urgent: bool = False,
    email: str = "",
    is_closed_today: bool = False,
) -> Report:
    """Record a problem or a possible danger for the referents. Idempotent on `form_key`."""
    fields = {
        "contribution": contribution,
        "text": text,
        "at": clock.now(),
        "is_urgent": is_urgent,
        "is_closed_today": is_closed_today,
    }
    report, is_new = Report.objects.get_or_create(form_key=form_key, defaults=fields)
    if is_new and is_closed_today:
        _invalidate_pages(contribution)
    is_raised = is_urgent and not report.is_urgent  # by its author, from the receipt
    if is_raised:
        Report.objects.filter(pk=report.pk).update(is_urgent=True, handled_at=None, handled_by=None)
        report.refresh_from_db()
    if is_new or is_raised:
        _notify_referents(contribution, is_urgent=is_urgent)
    if is_new and email:
        report.sender = save_sender(contribution, email)
        report.save(update_fields=["sender"])
    return report


@transaction.atomic
def mark_report_handled(*, report: Report, user: User) -> Report:
    """Mark a report as handled. Raise PermissionDenied if the fiche is outside the user's scope."""
    rules.check_decide(report.contribution, user)
    if report.handled_at is None:
        report.handled_at = clock.now()
        report.handled_by = user
        report.save(update_fields=["handled_at", "handled_by"])
        if report.is_closed_today:
            _invalidate_pages(report.contribution)
    return report


@site_language()
def _notify_referents(contribution: Contribution, *, is_urgent: bool = False) -> None:
    """At most once a day for each listing, and without the visitor's words, which nobody has read.

    An urgent report has its own email, unless one was sent that day about another that is still unhandled.
    """
    chain = accounts_queries.list_escalation_chain(contribution.territory_id, contribution.theme_id)
    if not chain:
        return
    key = f"visitor:{contribution.uid}:{clock.today()}"
    subject = _("A visitor wrote about “%(title)s”") % {"title": contribution.title}
    if is_urgent:
        key += f":{contribution.reports.filter(is_urgent=True, handled_at=None).earliest('pk').pk}"
        subject = _("URGENT, possible danger: a visitor wrote about “%(title)s”") % {"title": contribution.title}
    messages_actions.notify(
        to=accounts_queries.list_assignees(chain[0].territory_id, chain[0].theme_id),
        key=key,
        text=subject,
        path=reverse("initiatives:requests", args=[contribution.reference]),
        email=messages_actions.Email(subject),
        situation=contribution.situation,
    )


def _invalidate_pages(contribution: Contribution) -> None:
    territories_actions.bump_revisions(territory_ids=[contribution.territory_id])


@transaction.atomic
def relay_message(*, contribution: Contribution, text: str, email: str, form_key: UUID) -> bool:
    """Email a message to the author's private address; return False if there is none.

    The text is cleared once the email is sent; the sender's address is deleted within a week.
    """
    contact = contribution.contacts.authors().with_email().first()
    if contact is None:
        return False
    sender = save_sender(contribution, email) if email else None
    notified = messages_actions.notify(
        to=[contact],
        key=f"relay:{form_key}",
        email=messages_actions.Email(
            template=Template.RELAY,
            context=messages_actions.build_contribution_context(contribution),
            once={"message": text},
            reply_to=sender,
            language=contribution.language,
            is_key_personal=True,
        ),
    )
    # The form was resubmitted, and the queued email already has a sender.
    if sender is not None and notified.emails[0].reply_to_id != sender.pk:
        sender.delete()
    return True


def save_sender(contribution: Contribution, email: str) -> Contact | None:
    """Store a visitor's email address, to be deleted after a week."""
    sender = lifecycle_actions.save_contact(
        contribution=contribution, purpose=Purpose.SENDER, details=lifecycle_actions.ContactDetails(email=email)
    )
    if sender is not None:
        sender.keep_until = clock.today() + SENDER_RETENTION
        sender.save(update_fields=["keep_until"])
    return sender


@transaction.atomic
def create_claim(
    *,
    contribution: Contribution,
    organisation: str,
    reason: str,
    contact: lifecycle_actions.ContactDetails,
    form_key: UUID,
) -> Claim:
    """Record an organisation's claim to a fiche. Idempotent on `form_key`."""
    if replay := form_keys.find_replay(Claim, form_key):
        return replay
    _notify_referents(contribution)
    saved_contact = lifecycle_actions.save_contact(contribution=contribution, purpose=Purpose.CLAIMANT, details=contact)
    try:
        with transaction.atomic():
            return Claim.objects.create(
                contribution=contribution,
                contact=saved_contact,
                organisation=organisation,
                reason=reason,
                at=clock.now(),
                form_key=form_key,
            )
    except IntegrityError:
        if saved_contact is not None:
            saved_contact.delete()
        return Claim.objects.get(form_key=form_key)


@transaction.atomic
def approve_claim(*, claim: Claim, user: User) -> str:
    """Transfer the fiche to the claimant, and return the secret of its new private link.

    The new link is emailed to the claimant, and the old one stops working. Raise PermissionDenied outside the user's
    scope. Raise NotAllowedError if the claim is already decided, or if the claimant's contact was deleted.
    """
    locked = _lock_undecided_claim(claim, user)
    contact = locked.contact
    if contact is None:
        raise lifecycle_rules.NotAllowedError(_("The claimant's address is no longer kept: ask them to claim again."))
    contribution = locked.contribution
    secret = ids.generate_secret()
    contribution.contacts.authors().delete()
    contact.purpose = Purpose.AUTHOR
    contact.save(update_fields=["purpose"])
    contribution.secret_hash = ids.hash_secret(secret)
    contribution.author = None
    contribution.save(update_fields=["secret_hash", "author"])
    _save_decision(locked, user, is_approved=True)
    messages_actions.notify(
        to=[contact],
        key=f"claim:{locked.form_key}",
        email=messages_actions.Email(
            template=Template.CLAIM_APPROVED,
            context=messages_actions.build_contribution_context(contribution),
            once={"private_path": reverse("initiatives:follow", args=[secret])},
            language=contribution.language,
            is_key_personal=True,
        ),
    )
    return secret


@transaction.atomic
def refuse_claim(*, claim: Claim, user: User) -> Claim:
    locked = _lock_undecided_claim(claim, user)
    _save_decision(locked, user, is_approved=False)
    if locked.contact is not None:
        locked.contact.delete()
    return locked


def _lock_undecided_claim(claim: Claim, user: User) -> Claim:
    locked = Claim.objects.select_for_update(of=("self",)).select_related("contribution__territory").get(pk=claim.pk)
    rules.check_decide(locked.contribution, user)
    if locked.is_approved is not None:
        raise lifecycle_rules.NotAllowedError(_("Somebody has already decided about this claim."))
    return locked


def _save_decision(row: Claim, user: User, *, is_approved: bool) -> None:
    row.is_approved = is_approved
    row.decided_at = clock.now()
    row.decided_by = user
    row.save(update_fields=["is_approved", "decided_at", "decided_by"])
