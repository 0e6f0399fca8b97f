"""Introduction requests: email addresses are exchanged only once both actors agree."""

from uuid import UUID

from django.conf import settings
from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.actors import rules
from boucle.foundation.actors.actions import requests
from boucle.foundation.actors.actions.requests import PathBuilder
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Meeting
from boucle.foundation.actors.queries import lookups
from boucle.foundation.actors.queries.requests import build_agreement_path
from boucle.foundation.core import clock, form_keys, ids
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages.enums import Template


def request_meeting(
    *,
    asker: Actor,
    asked: Actor,
    words: str,
    by: Principal,
    form_key: UUID,
    answer: PathBuilder,
    about: Contribution | None = None,
) -> Meeting:
    """Create a meeting request and email it, without disclosing either actor's address.

    `words` is the asker's message. `answer` is a function that returns the response page's path, given a secret. If
    `form_key` was already used, return the existing request. Raise NotAllowedError if a request between the two actors
    is pending. An actor cannot ask the same actor again until the old request has been purged, unless it was
    accepted and the new one is `about` another contribution.
    """
    if replay := form_keys.find_replay(Meeting, form_key, asker=asker):
        return replay
    rules.check_request(asker, asked, by, Meeting)
    earlier = Meeting.objects.filter(asker=asker, asked=asked)
    if any(about is None or each.about_id == about.pk or each.answer != RequestStatus.ACCEPTED for each in earlier):
        raise NotAllowedError(
            _("You have written to %(name)s already: once is enough.") % {"name": asked.contribution.title}
        )
    try:
        return _create_meeting(asker, asked, words, form_key, answer, about)
    except IntegrityError:
        existing = form_keys.find_replay(Meeting, form_key, asker=asker)  # concurrent double submission
        if existing is not None:
            return existing
        raise NotAllowedError(_("They have since written to you: check your email.")) from None


@transaction.atomic
def _create_meeting(
    asker: Actor, asked: Actor, words: str, form_key: UUID, path: PathBuilder, about: Contribution | None
) -> Meeting:
    secret = ids.generate_secret()
    meeting = Meeting.objects.create(
        asker=asker,
        asked=asked,
        words=words,
        about=about,
        asked_at=clock.now(),
        expires_on=clock.today() + requests.REQUEST_LIFETIME,
        secret_hash=ids.hash_secret(secret),
        form_key=form_key,
    )
    once = {"private_path": path(secret), "message": words}
    requests.email_actor(asked, Template.MEETING_ASKED, f"meeting:{meeting.pk}", once=once, about=asker)
    return meeting


@transaction.atomic
def accept_meeting(*, meeting: Meeting) -> Meeting:
    """Email each actor the other's address."""
    locked = requests.lock_open_request(meeting)
    addresses = {actor.pk: lookups.find_actor_email(actor) for actor in (locked.asker, locked.asked)}
    if not (locked.asker.contribution.is_public and locked.asked.contribution.is_public and all(addresses.values())):
        raise NotAllowedError(_("One of you has left the directory: no address can be shared."))
    agreement = build_agreement_path(
        locked.asked.contribution.territory, locked.asker, locked.asked, about=locked.about
    )
    for to, other in ((locked.asker, locked.asked), (locked.asked, locked.asker)):
        once = {"address": addresses[other.pk], "agreement": settings.ORIGIN.rstrip("/") + agreement}
        requests.email_actor(to, Template.MEETING_MADE, f"meeting-made:{locked.pk}:{to.pk}", once=once, about=other)
    locked.words = ""
    return requests.set_request_status(locked, RequestStatus.ACCEPTED)


@transaction.atomic
def decline_meeting(*, meeting: Meeting) -> Meeting:
    """Decline without notifying the asker."""
    locked = requests.lock_open_request(meeting)
    locked.words = ""
    return requests.set_request_status(locked, RequestStatus.DECLINED)
