"""Submit, revise and erase an initiative; confirm a submission by email; purge expired personal data."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import IntegrityError, transaction
from django.db.models import Q
from django.urls import reverse

from boucle.during.initiatives.models import PendingProposal, Photo, Report
from boucle.during.initiatives.queries import fields
from boucle.foundation.core import clock, form_keys, ids, images
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

CONFIRMATION_TIMEOUT = timedelta(days=2)
# Counted from when the report is handled; it may hold a name and an address.
URGENT_REPORT_RETENTION = timedelta(days=30)


@transaction.atomic
def propose_initiative(
    *,
    territory: Territory,
    content: dict[str, Any],
    by: lifecycle_rules.Principal,
    contact: lifecycle_actions.ContactDetails,
    situation: Situation | None = None,
    form_key: UUID | None = None,
    photo: images.EncodedImage | None = None,
    description: str = "",
    is_urgent: bool = False,
) -> lifecycle_actions.ProposalResult:
    result = lifecycle_actions.propose(
        kind="initiative",
        territory=territory,
        content={**content, "photo": photo.key if photo else ""},
        by=by,
        situation=situation,
        contact=contact,
        form_key=form_key,
        is_urgent=is_urgent,
    )
    if result.is_new:
        _save_photo(result.contribution, photo, description)
        messages_actions.send_receipt(
            contribution=result.contribution, path=reverse("initiatives:follow", args=[result.secret])
        )
    return result


def _save_photo(contribution: Contribution, photo: images.EncodedImage | None, description: str) -> None:
    initiative = fields.get_initiative(contribution)
    if photo is None or initiative is None:
        return
    values = {"image": photo.image, "width": photo.width, "height": photo.height, "description": description}
    Photo.objects.update_or_create(initiative=initiative, key=photo.key, defaults=values)


@transaction.atomic
def revise_initiative(
    *,
    contribution: Contribution,
    content: dict[str, Any],
    by: lifecycle_rules.Principal,
    note: str = "",
    seen: int | None = None,
    photo: images.EncodedImage | None = None,
    description: str = "",
) -> Contribution:
    """Revise an initiative. A new photo is moderated with the revision, and the old one stays public until then."""
    changed = {**content, "photo": photo.key} if photo else content
    text = "\n".join(filter(None, (content.get("title"), content.get("text"), note)))
    revised = lifecycle_actions.revise(
        contribution=contribution,
        content=changed,
        by=by,
        note=note,
        seen=seen,
        is_urgent=detector.is_plain_danger(text),
    )
    _save_photo(revised, photo, description)
    return revised


@transaction.atomic
def create_pending_proposal(
    *,
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle_actions.ContactDetails,
    situation: Situation | None,
    form_key: UUID,
    photo: images.EncodedImage | None = None,
    description: str = "",
) -> PendingProposal:
    """Store a proposal until its author confirms it, and email them the confirmation link.

    A second call with the same `form_key` returns the first proposal.
    """
    if replay := form_keys.find_replay(PendingProposal, form_key):
        return replay
    secret = ids.generate_secret()
    saved_contact = lifecycle_actions.save_contact(contribution=None, purpose=Purpose.AUTHOR, details=contact)
    assert saved_contact is not None, "the form asks for an e-mail here"
    Contact.objects.filter(pk=saved_contact.pk).update(keep_until=clock.today() + CONFIRMATION_TIMEOUT)
    pending = PendingProposal(
        secret_hash=ids.hash_secret(secret),
        territory=territory,
        situation=situation,
        content={**content, "description": description},
        photo=photo.image if photo else None,
        contact=saved_contact,
        form_key=form_key,
        created_at=clock.now(),
    )
    try:
        with transaction.atomic():
            pending.save()
    except IntegrityError:  # the same form, sent twice at once
        saved_contact.delete()
        return PendingProposal.objects.get(form_key=form_key)
    _send_confirmation_email(pending, secret)
    return pending


def _send_confirmation_email(pending: PendingProposal, secret: str) -> None:
    messages_actions.notify(
        to=[pending.contact],
        key=f"confirm-proposal:{pending.form_key}",
        email=messages_actions.Email(
            template=Template.CONFIRM_PROPOSAL,
            context={
                "title": pending.content["title"],
                "territory": pending.territory.name,
                "territory_id": pending.territory_id,
            },
            once={"private_path": reverse("initiatives:confirm", args=[secret])},
            language=pending.content["language"],
            is_key_personal=True,
        ),
    )


@transaction.atomic
def confirm_proposal(*, pending: PendingProposal) -> lifecycle_actions.ProposalResult:
    """Submit a pending proposal for moderation and delete it. Raise NotAllowedError if its situation has closed."""
    content = dict(pending.content)
    description = content.pop("description", "")
    contact = pending.contact
    result = propose_initiative(
        territory=pending.territory,
        content=content,
        by=lifecycle_rules.ANONYMOUS,
        contact=lifecycle_actions.ContactDetails(contact.name, contact.email, contact.phone),
        situation=pending.situation,
        form_key=pending.form_key,
        photo=images.load_image(bytes(pending.photo)) if pending.photo else None,
        description=description,
    )
    contact.delete()  # cascades to the pending proposal
    return result


@transaction.atomic
def purge_expired() -> int:
    """Delete old urgent reports, unconfirmed proposals and senders' contacts. Return the number of contacts deleted."""
    Report.objects.filter(is_urgent=True, handled_at__lt=clock.now() - URGENT_REPORT_RETENTION).delete()
    unconfirmed = PendingProposal.objects.filter(created_at__lt=clock.now() - CONFIRMATION_TIMEOUT).values("contact")
    senders = Q(purpose=Purpose.SENDER, keep_until__lt=clock.today())
    contacts = Contact.objects.filter(Q(pk__in=unconfirmed) | senders)
    count = contacts.count()
    contacts.delete()
    return count


@transaction.atomic
def erase_initiative(*, contribution: Contribution, by: lifecycle_rules.Principal) -> None:
    """Erase a fiche with its reports and claims. Only its author may do this."""
    lifecycle_actions.erase(contribution=contribution, by=by)
    contribution.reports.all().delete()
    contribution.claims.all().delete()
