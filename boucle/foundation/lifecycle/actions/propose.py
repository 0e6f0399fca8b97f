"""Create a contribution."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, TypedDict, Unpack
from uuid import UUID

from django.conf import settings
from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, form_keys, ids
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.actions import contact as lifecycle_contact
from boucle.foundation.lifecycle.actions import content as lifecycle_content
from boucle.foundation.lifecycle.actions import record, routing
from boucle.foundation.lifecycle.actions.contact import ContactDetails
from boucle.foundation.lifecycle.enums import Origin, Purpose, Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

MAX_REFERENCE_ATTEMPTS = 5


@dataclass(frozen=True)
class ProposalResult:
    """A new contribution and the secret of its private link. The secret is empty if the form was resubmitted."""

    contribution: Contribution
    secret: str
    is_new: bool


Callback = Callable[[ProposalResult], object]


class ProposalOptions(TypedDict, total=False):
    origin: Origin
    source: str  # provenance, shown to the public
    source_key: str  # the row's own identifier in that source
    licence: str
    form_key: UUID | None  # idempotency key
    is_urgent: bool


def propose(
    *,
    kind: str,
    territory: Territory,
    content: dict[str, Any],
    by: rules.Principal,
    situation: Situation | None = None,
    contact: ContactDetails | None = None,
    on_created: Callback | None = None,
    prepare: Callable[[Contribution], Callback] | None = None,
    **options: Unpack[ProposalOptions],
) -> ProposalResult:
    """Create a contribution with its first revision and transition, and assign it to moderators.

    A repeated `form_key` returns its first contribution. Raise NotAllowedError if the situation is closed.

    `on_created` runs in the transaction that inserts the contribution. Prefer it to an enclosing transaction, which
    would hold SQLite's write lock during the preparation too. If it has slow preparation of its own, pass `prepare`
    instead: it gets the unsaved contribution before the transaction, and returns `on_created`.
    """
    if (replay := _find_replay(options.get("form_key"))) is not None:
        return replay
    if situation is not None and situation.is_closed:
        raise rules.NotAllowedError(rules.get_closed_message())
    secret = ids.generate_secret()
    contribution = Contribution(
        kind=kind,
        territory=territory,
        situation=situation,
        nature=situation.nature if situation else Nature.REAL,
        author=by.user,
        secret_hash=ids.hash_secret(secret),
        created_at=clock.now(),
        **{"licence": territory.national.licence.code, **options},
    )
    lifecycle_content.set_shared_fields(contribution, {"language": settings.LANGUAGE_CODE, **content})
    routing.set_first_assignee(contribution)
    on_created = prepare(contribution) if prepare else on_created
    result = ProposalResult(contribution, secret, True)
    return _insert_with_retry(result, lambda: _insert_contribution(contribution, content, contact, by), on_created)


def _insert_with_retry(
    result: ProposalResult, insert: Callable[[], None], on_created: Callback | None
) -> ProposalResult:
    """Insert a contribution. Handle two races: the same form submitted twice, and a reference that is already taken.

    With a million contributions, one new reference in 30,000 is already taken.
    """
    contribution = result.contribution
    for _attempt in range(MAX_REFERENCE_ATTEMPTS):
        try:
            with transaction.atomic():
                insert()
                if on_created is not None:
                    on_created(result)
        except IntegrityError:
            replay = _find_replay(contribution.form_key)
            if replay is not None:
                return replay
            if not Contribution.objects.filter(reference=contribution.reference).exists():
                raise
            contribution.pk = None
            contribution.reference = ids.generate_reference()
        else:
            return result
    raise rules.NotAllowedError(_("No reference was available. Submit it again."))


def _find_replay(form_key: UUID | None) -> ProposalResult | None:
    """Return the result of an earlier submission with this form key, or None.

    The result has no secret, because secrets are not stored.
    """
    existing = form_keys.find_replay(Contribution, form_key)
    return ProposalResult(existing, "", False) if existing else None


def _insert_contribution(
    contribution: Contribution, content: dict[str, Any], contact: ContactDetails | None, by: rules.Principal
) -> None:
    # Fills the reverse one-to-one cache, saving a query.
    registry.get_kind(contribution.kind).model(contribution=contribution)
    lifecycle_content.save_with_kind(contribution, content)
    role = Role.SYSTEM if by.is_system else Role.AUTHOR
    lifecycle_content.create_revision(contribution, queries.get_content(contribution), role, number=1, is_waiting=False)
    if contact:
        lifecycle_contact.save_details(lifecycle_contact.build_contact(contribution, Purpose.AUTHOR), contact)
    record.record_transition(contribution, verb=Verb.PROPOSE, target=State.PROPOSED, role=role, by=by, is_first=True)
