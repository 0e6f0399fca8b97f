"""Submit or correct a contribution through the API. A submission, its receipt and its count are one transaction."""

import uuid
from typing import Any

from django.urls import reverse

from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.models import ApiKey
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

IDEMPOTENCY_NAMESPACE = uuid.UUID("0199f2a4-7c1e-7b7a-9a53-5d0c6a1e4b11")


def propose_via_api(
    *,
    key: ApiKey,
    kind: str,
    territory: Territory,
    content: dict[str, Any],
    situation: Situation | None = None,
    contact: lifecycle_actions.ContactDetails | None = None,
    idempotency_key: str = "",
) -> lifecycle_actions.ProposalResult:
    """Submit a contribution. Repeating a call with the same API key and `idempotency_key` creates nothing."""

    def complete(proposed: lifecycle_actions.ProposalResult) -> None:
        messages_actions.send_receipt(contribution=proposed.contribution, path=build_follow_path(kind, proposed.secret))
        keys.record_call(key=key)  # last, since on PostgreSQL the key's other calls then wait for the commit

    return lifecycle_actions.propose(
        kind=kind,
        territory=territory,
        content=content,
        by=rules.ANONYMOUS,
        situation=situation,
        contact=contact,
        on_created=complete,
        is_urgent=_is_urgent(kind, content),
        origin=Origin.API,
        form_key=uuid.uuid5(IDEMPOTENCY_NAMESPACE, f"{key.pk}:{idempotency_key}") if idempotency_key else None,
    )


def revise_via_api(
    *, contribution: Contribution, secret: str, content: dict[str, Any], note: str, seen: int | None
) -> Contribution:
    return lifecycle_actions.revise(
        contribution=contribution,
        content=content,
        by=rules.Principal(secret=secret),
        note=note,
        seen=seen,
        is_urgent=_is_urgent(contribution.kind, content, note),
    )


def build_follow_path(kind: str, secret: str) -> str:
    return reverse(registry.get_kind(kind).follow_name, args=[secret])


def _is_urgent(kind: str, content: dict[str, Any], note: str = "") -> bool:
    if kind != "initiative":
        return False
    return detector.is_plain_danger("\n".join(filter(None, (content["title"], content["text"], note))))
