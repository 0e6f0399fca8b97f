"""Permissions of actors, in addition to the lifecycle's."""

from django.utils.translation import gettext as _

from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Meeting, Tie
from boucle.foundation.actors.queries import fields, lookups, requests
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError, Principal

MAX_PENDING_REQUESTS = 5  # per actor and kind, to prevent spamming the directory


def check_consent(contribution: Contribution, verb: str) -> None:
    """Forbid publishing or restoring a person without their consent, whoever decides."""
    actor = fields.get_actor(contribution)
    if verb in {Verb.PUBLISH, Verb.RESTORE} and actor is not None and actor.is_person and actor.agreed_at is None:
        raise NotAllowedError(
            _("This person has not given consent, or has withdrawn it: their profile cannot be published.")
        )


def check_actor(actor: Actor, by: Principal) -> None:
    """Require `by` to be the actor, identified by private link or by account."""
    if not lifecycle_rules.is_author(actor.contribution, by):
        raise ForbiddenError(_("Only the actor can do this, using their private link or account."))


def check_request(asker: Actor, asked: Actor, by: Principal, model: type[Tie] | type[Meeting]) -> None:
    check_actor(asker, by)
    if asker.pk == asked.pk:
        raise NotAllowedError(_("This is you: choose somebody else."))
    if not asker.contribution.is_public:
        raise NotAllowedError(_("Once you are in the directory, you can write to the others."))
    if not asked.contribution.is_public:
        raise NotAllowedError(_("%(name)s is no longer in the directory.") % {"name": asked.contribution.title})
    if not lookups.find_actor_email(asker):
        raise NotAllowedError(
            _("You gave no email address, so nobody could reply. Register again with an email address.")
        )
    if not lookups.find_actor_email(asked):
        raise NotAllowedError(_("%(name)s cannot be contacted by email.") % {"name": asked.contribution.title})
    if requests.count_pending_requests(model, asker) >= MAX_PENDING_REQUESTS:
        raise NotAllowedError(_("Several of your requests are awaiting a reply. Try again once one is answered."))


def is_request_open(request: Tie | Meeting) -> bool:
    return request.answer == RequestStatus.ASKED and request.expires_on >= clock.today()


def check_request_open(request: Tie | Meeting) -> None:
    if not is_request_open(request):
        raise NotAllowedError(_("This request is closed: it was answered, withdrawn or has expired."))
