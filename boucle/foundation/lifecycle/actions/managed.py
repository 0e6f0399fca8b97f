"""Create and update managed fiches: public pages that mirror another record, such as a shelter.

A managed fiche has no author, is never moderated or reviewed, and is not archived when a situation closes.
"""

from typing import Any

from django.db import transaction

from boucle.foundation.core import ids
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import content as lifecycle_content
from boucle.foundation.lifecycle.actions import decide, record
from boucle.foundation.lifecycle.actions.propose import propose
from boucle.foundation.lifecycle.enums import Origin, Role, State, Verb
from boucle.foundation.lifecycle.models import MANAGED_PREFIX, Contribution
from boucle.foundation.territories.models import Territory


@transaction.atomic
def create_managed(*, kind: str, territory: Territory, content: dict[str, Any]) -> Contribution:
    key = f"{MANAGED_PREFIX}{ids.uuid7()}"
    result = propose(
        kind=kind, territory=territory, content=content, by=rules.SYSTEM, origin=Origin.STAFF, source_key=key
    )
    return decide.publish(contribution=result.contribution, by=rules.SYSTEM)


@transaction.atomic
def update_managed(*, contribution: Contribution, content: dict[str, Any]) -> None:
    """Publish new content for a managed fiche, restoring the fiche first if it is archived.

    The transitions are recorded without the usual check, because the transition table reserves them for people.
    """
    locked = record.lock(contribution)
    step: dict[str, Any] = {"target": State.PUBLISHED, "role": Role.SYSTEM, "by": rules.SYSTEM}
    decide.mark_verified(locked)
    if locked.state == State.ARCHIVED:
        record.record_transition(locked, verb=Verb.RESTORE, **step)
    if changed := lifecycle_content.list_changed_fields(locked, content):
        record.record_transition(locked, verb=Verb.REVISE, changed=changed, **step)
        lifecycle_content.apply_content(locked, content)
        applied = queries.get_content(locked)
        locked.number = lifecycle_content.append_revision(locked, applied, Role.SYSTEM, is_waiting=False).number
        record.record_transition(locked, verb=Verb.PUBLISH, changed=changed, **step)
