"""Ties: one actor declares a working relationship, and it is published once the other confirms."""

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.actors import rules
from boucle.foundation.actors.actions import requests
from boucle.foundation.actors.actions.requests import PathBuilder
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Tie
from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions

CLOSED_STATUSES = (RequestStatus.DECLINED, RequestStatus.ENDED, RequestStatus.EXPIRED)


def request_tie(*, asker: Actor, asked: Actor, by: Principal, answer: PathBuilder, theme: Theme | None = None) -> Tie:
    """Create a tie and ask the other actor to confirm it.

    `answer` is a function that returns the response page's path, given a secret. Raise NotAllowedError if a tie between
    the two actors is pending or accepted. An actor cannot ask the same actor again until the old request has been
    purged.
    """
    rules.check_request(asker, asked, by, Tie)
    if Tie.objects.filter(asker=asker, asked=asked, answer__in=CLOSED_STATUSES).exists():
        raise NotAllowedError(
            _("You have asked %(name)s already: once is enough. They can still ask you.")
            % {"name": asked.contribution.title}
        )
    try:
        return _create_tie(asker, asked, theme, answer)
    except IntegrityError:
        raise NotAllowedError(
            _("This connection already exists, or one of you has requested it: see your private page.")
        ) from None


@transaction.atomic
def _create_tie(asker: Actor, asked: Actor, theme: Theme | None, path: PathBuilder) -> Tie:
    secret = ids.generate_secret()
    tie = Tie.objects.create(
        asker=asker,
        asked=asked,
        theme=theme,
        asked_at=clock.now(),
        expires_on=clock.today() + requests.REQUEST_LIFETIME,
        secret_hash=ids.hash_secret(secret),
    )
    requests.email_actor(
        asked,
        Template.TIE_ASKED,
        f"tie:{tie.pk}",
        once={"private_path": path(secret)},
        about=asker,
    )
    return tie


@transaction.atomic
def accept_tie(*, tie: Tie) -> Tie:
    """Accept and publish a tie. There is no permission check, because the caller has verified the emailed link."""
    locked = requests.lock_open_request(tie)
    if not (locked.asker.contribution.is_public and locked.asked.contribution.is_public):
        raise NotAllowedError(_("One of the two is no longer in the directory."))
    requests.set_request_status(locked, RequestStatus.ACCEPTED)
    _invalidate_pages(locked)
    return locked


@transaction.atomic
def decline_tie(*, tie: Tie) -> Tie:
    return requests.set_request_status(requests.lock_open_request(tie), RequestStatus.DECLINED)


@transaction.atomic
def end_tie(*, tie: Tie, actor: Actor, by: Principal) -> Tie:
    """Cancel a pending request or unpublish a tie, on behalf of either actor."""
    rules.check_actor(actor, by)
    row = requests.lock_request(tie)
    if actor.pk not in {row.asker_id, row.asked_id} or row.answer not in {RequestStatus.ASKED, RequestStatus.ACCEPTED}:
        raise NotAllowedError(_("This connection is not yours, or it has already been removed."))
    requests.set_request_status(row, RequestStatus.ENDED)
    _invalidate_pages(row)
    return row


def _invalidate_pages(tie: Tie) -> None:
    territories_actions.bump_revisions(
        territory_ids=[actor.contribution.territory_id for actor in (tie.asker, tie.asked)]
    )
