"""Let a coordinator unblock a contribution that is overdue for moderation: assign it, or send a reminder."""

from datetime import timedelta

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import record
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

ASSIGNMENT_DURATION = timedelta(hours=24)


@transaction.atomic
def assign(*, contribution: Contribution, by: User, to: User) -> Contribution:
    """Reserve a fiche for the user `to` for one day, and email them.

    Raises PermissionDenied for non-coordinators. Raises NotAllowedError if the fiche is no longer pending or `to` may
    not decide on it.
    """
    accounts_rules.check_coordinate(by, contribution.territory_id)
    locked = record.lock(contribution)
    if locked.due_at is None:
        raise rules.NotAllowedError(_("This listing is no longer awaiting a decision."))
    if not accounts_rules.can(to, Right.DECIDE, territory_id=locked.territory_id, theme_id=locked.theme_id):
        raise rules.NotAllowedError(_("This person may not decide on this listing: choose another one."))
    locked.held_by = to
    locked.held_until = clock.now() + ASSIGNMENT_DURATION
    locked.save(update_fields=["held_by", "held_until"])
    _email_referent(locked, to)
    return locked


@transaction.atomic
def remind(*, contribution: Contribution, by: User) -> int:
    """Email a reminder about a fiche, and return the number of recipients.

    The reminder goes to the author if the fiche was returned to them, and otherwise to the assigned referents. Each
    person gets at most one a day. Raises PermissionDenied for non-coordinators, and NotAllowedError if there is no
    recipient.
    """
    accounts_rules.check_coordinate(by, contribution.territory_id)
    locked = record.lock(contribution)
    sent = _remind_author(locked) if locked.state == State.RETURNED else _remind_assignees(locked)
    if not sent:
        raise rules.NotAllowedError(_("No recipient: no address was left, or nobody is in charge."))
    return sent


def _remind_author(contribution: Contribution) -> int:
    contact = contribution.contacts.authors().with_email().order_by("id").first()
    author = contact or contribution.author
    if author is None:
        return 0
    last = queries.get_last_transition(contribution)
    messages_actions.notify(
        to=[author],
        key=_build_dedupe_key(contribution, "author"),
        email=messages_actions.Email(
            template=Template.RETURNED,
            context={
                **messages_actions.build_contribution_context(contribution),
                "note": last.note if last else "",
                "reason": "",
            },
            once={"private_path": queries.build_private_path(contribution)},
            language=contribution.language,
            is_key_personal=True,
        ),
    )
    return 1


def _remind_assignees(contribution: Contribution) -> int:
    if contribution.held_by is not None:
        people = [contribution.held_by]
    elif contribution.asked_territory_id is not None:
        people = accounts_queries.list_assignees(contribution.asked_territory_id, contribution.asked_theme_id)
    else:
        people = []
    for person in people:
        _email_referent(contribution, person)
    return len(people)


def _email_referent(contribution: Contribution, person: User) -> None:
    context = {
        **messages_actions.build_contribution_context(contribution),
        "path": reverse("moderation:item", args=[contribution.reference]),
    }
    messages_actions.notify(
        to=[person],
        key=_build_dedupe_key(contribution, str(person.pk)),
        email=messages_actions.Email(template=Template.ESCALATION, context=context, is_key_personal=True),
    )


def _build_dedupe_key(contribution: Contribution, recipient: str) -> str:
    return f"reminder:{contribution.uid}:{recipient}:{clock.today()}"
