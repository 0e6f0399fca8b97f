"""Queue emails in the caller's transaction; the worker sends them."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date, datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select, ids, wakeup
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.enums import Origin, Purpose, Verb
from boucle.foundation.lifecycle.models import Contact, Contribution, Transition
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail

PRERENDERED_RETENTION = timedelta(days=7)
UNNOTIFIED_ORIGINS = {Origin.IMPORT, Origin.STAFF}  # importing 10,000 rows must not send 10,000 emails


def enqueue_email(
    *,
    template: str,
    dedupe: str,
    contact: Contact | None = None,
    user: User | None = None,
    context: Mapping[str, Any] | None = None,
    once: Mapping[str, Any] | None = None,
    reply_to: Contact | None = None,
    language: str = "",
) -> OutgoingEmail:
    """Queue an email to a contact or a user. If an email already has the key `dedupe`, return that one instead.

    `context` holds the template's public values. `once` holds its private values, such as links and user text, and is
    cleared after sending. A `territory_id` in `context` gives the email that territory's sender name and Reply-To.
    """
    # Look first: even an ignored insert advances the table's sequence, and that write would wake the worker.
    if queued := fast_select.get_by_unique_field(OutgoingEmail, "dedupe", dedupe):
        return queued
    email = OutgoingEmail(
        dedupe=dedupe,
        template=Template(template),
        contact=contact,
        user=user,
        reply_to=reply_to,
        language=language or get_language_code(),
        context=dict(context or {}),
        once=dict(once or {}),
        created_at=clock.now(),
        next_at=clock.now(),
    )
    if not core_actions.insert(email, unless_taken="dedupe"):
        return OutgoingEmail.objects.get(dedupe=dedupe)
    wakeup.wake_workers()
    return email


@transaction.atomic
def enqueue_prerendered(*, recipient: str, subject: str, text: str) -> OutgoingEmail:
    """Queue an already rendered email to any address. The email and the address are purged after a week."""
    contact = Contact.objects.create(
        purpose=Purpose.SENDER,
        email=recipient,
        consent_at=clock.now(),
        keep_until=clock.today() + PRERENDERED_RETENTION,
    )
    content = {"subject": subject, "text": text}
    return enqueue_email(template=Template.PRERENDERED, contact=contact, dedupe=f"ready:{contact.pk}", once=content)


@transaction.atomic
def delete_emails(*, template: str, contacts: QuerySet[Contact]) -> int:
    """Delete the emails of one template to these contacts, whether sent or not, and return the count."""
    return OutgoingEmail.objects.filter(template=Template(template), contact__in=contacts).delete()[0]


def cancel_unsent(*, prefix: str) -> int:
    """Delete the queued emails whose `dedupe` key starts with `prefix`, and return how many."""
    return cancel_emails(OutgoingEmail.objects.filter(dedupe__startswith=prefix))


def cancel_invitation_email(*, invitation: Invitation, **kwargs: Any) -> None:
    """Delete the queued email that contains this invitation's link. Called when the invitation is closed."""
    queued = OutgoingEmail.objects.filter(template=Template.PRERENDERED, contact__email=invitation.email, sent_at=None)
    for email in queued:
        secrets = re.findall(r"/invitation/([^/\s]+)/", email.once.get("text", ""))
        if invitation.secret_hash in map(ids.hash_secret, secrets):
            cancel_emails(queued.filter(pk=email.pk))


def cancel_emails(emails: QuerySet[OutgoingEmail]) -> int:
    """Delete the given emails if they are still queued. An email that a worker is sending is left alone."""
    return emails.filter(sent_at=None, taken_by="").delete()[0]


def clear_contents(*, before: datetime) -> int:
    """Empty the emails of that age that were sent, and delete those that never could be."""
    old = OutgoingEmail.objects.filter(created_at__lt=before, next_at=None)
    return old.filter(sent_at=None).delete()[0] + old.exclude(context={}).update(context={}, once={})


def _get_author_recipient(contribution: Contribution) -> tuple[Contact | None, User | None]:
    """Return the author as `(contact, None)` or `(None, user)`. A contact is preferred.

    Return `(None, None)` if the author cannot be notified.
    """
    contact = next((each for each in queries.list_author_contacts(contribution) if each.email), None)
    return contact, contribution.author if contact is None and contribution.origin not in UNNOTIFIED_ORIGINS else None


def match_emailable_author() -> Q:
    """Return a filter on contributions whose author can be emailed."""
    has_contact = Exists(Contact.objects.authors().with_email().filter(contribution=OuterRef("pk")))
    return Q(has_contact) | (Q(author__isnull=False) & ~Q(origin__in=UNNOTIFIED_ORIGINS))


def can_notify_author(contribution: Contribution) -> bool:
    return contribution.origin != Origin.IMPORT and _get_author_recipient(contribution) != (None, None)


def build_contribution_context(contribution: Contribution) -> dict[str, Any]:
    kind = registry.get_kind(contribution.kind)
    return {
        "title": contribution.title,
        "reference": contribution.reference,
        "territory": contribution.territory.name,
        "territory_id": contribution.territory_id,
        "path": reverse(kind.url_name, args=[contribution.reference]) if kind.url_name else "",
        "is_private": not kind.is_moderated and not kind.url_name,
        "is_silent": kind.is_silent(contribution),
    }


def notify_author(
    *,
    contribution: Contribution,
    template: Template,
    dedupe: str,
    context: Mapping[str, Any] | None = None,
    once: Mapping[str, Any] | None = None,
) -> OutgoingEmail | None:
    """Queue an email to a contribution's author. Return None if the author cannot be reached.

    `dedupe` is a unique key that prevents a second sending. `context` adds public values for the template. `once` adds
    private values, which are erased after sending.
    """
    contact, user = _get_author_recipient(contribution)
    if contact is None and user is None:
        return None
    if once is None or "private_path" not in once:
        once = {"private_path": queries.build_private_path(contribution), **(once or {})}
    return enqueue_email(
        template=template,
        dedupe=dedupe,
        contact=contact,
        user=user,
        context={**build_contribution_context(contribution), **(context or {})},
        once=once,
        language=contribution.language,
    )


def send_receipt(*, contribution: Contribution, path: str) -> OutgoingEmail | None:
    return notify_author(
        contribution=contribution,
        template=Template.RECEIPT,
        dedupe=f"receipt:{contribution.uid}",
        context={"is_public": contribution.is_public},
        once={"private_path": path},
    )


def group_by_author(contributions: Iterable[Contribution]) -> list[list[Contribution]]:
    """Group contributions by their author's email address, leaving out those whose author has none."""
    groups: dict[str, list[Contribution]] = defaultdict(list)
    for contribution in contributions:
        contact, user = _get_author_recipient(contribution)
        if mailbox := contact or user:
            groups[mailbox.email.casefold()].append(contribution)
    return list(groups.values())


def send_review_request(*, paths: Mapping[Contribution, str], leaves_on: date) -> OutgoingEmail | None:
    """Ask one author, in one email, to confirm that their contributions are still true.

    `paths` has each one's confirmation link. `leaves_on` is the date from which the unconfirmed ones are archived.
    """
    (first, path), *others = paths.items()
    situation = first.situation
    is_taken_over = bool(situation and first.verified_at and first.verified_at < situation.activated_at)
    listed = [{"title": each.title, "path": link} for each, link in paths.items()] if others else []
    return notify_author(
        contribution=first,
        template=Template.STILL_TRUE,
        dedupe=f"still-true:{first.uid}:{first.review_on}" + (f":{first.situation_id}" if is_taken_over else ""),
        context={"leaves_on": leaves_on.isoformat(), "crisis": situation.name if situation and is_taken_over else ""},
        once={"private_path": path, "fiches": listed},
    )


def notify_decision(*, transition: Transition, template: Template) -> OutgoingEmail | None:
    """Email the author a decision, once per transition."""
    contribution = transition.contribution
    if contribution.origin == Origin.IMPORT:
        return None  # the author of an imported fiche submitted nothing, and expects no answer
    if transition.actor_id is not None and _get_author_recipient(contribution) == (None, transition.actor):
        return None  # they decided it themselves, perhaps for a whole kit of sheets
    context = {
        "note": transition.note,
        "reason": str(transition.reason),
        "is_offer": contribution.kind == "offer",
        "is_unpublished": contribution.published_at is None,
        "comes_back": contribution.published_at is not None
        and rules.can_move(contribution, Verb.RESTORE, rules.Principal(author_of=contribution.uid)),
    }
    context["is_correctable"] = registry.get_kind(contribution.kind).is_correctable
    if contribution.merged_into is not None:
        context["merged_path"] = build_contribution_context(contribution.merged_into)["path"]
    return notify_author(
        contribution=contribution, template=template, dedupe=f"{template}:{transition.pk}", context=context
    )
