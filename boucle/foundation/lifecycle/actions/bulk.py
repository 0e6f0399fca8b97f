"""Create many contributions in a few SQL statements. The result is the same as calling `propose` and `publish`."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db import models, transaction

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.actions import contact as lifecycle_contact
from boucle.foundation.lifecycle.actions import content as lifecycle_content
from boucle.foundation.lifecycle.actions import decide, record, routing
from boucle.foundation.lifecycle.actions.contact import ContactDetails
from boucle.foundation.lifecycle.enums import Purpose, Role, State, Verb
from boucle.foundation.lifecycle.models import Contact, Contribution, Revision, Transition
from boucle.foundation.situations.enums import Nature


@dataclass(frozen=True)
class Proposal:
    """The input of `propose_many`. `contribution` is unsaved, and has its kind, territory, situation and origin set."""

    contribution: Contribution
    content: dict[str, Any]
    contact: ContactDetails
    is_published: bool


@transaction.atomic
def propose_many(*, proposals: Sequence[Proposal], publisher: rules.Principal) -> None:
    """Save proposals on behalf of the system. Those marked `is_published` are also published, by `publisher`.

    If one proposal raises NotAllowedError or IntegrityError, none is saved.
    """
    themes: dict[str, Any] = {}
    for each in proposals:
        _set_contribution_fields(each, themes)
    routing.set_first_assignees([each.contribution for each in proposals if not each.is_published])
    transitions = [transition for each in proposals for transition in _build_history(each, publisher)]
    contributions = [each.contribution for each in proposals]
    _replace_taken_references(contributions)
    core_actions.bulk_insert(contributions)
    by_model: dict[type[models.Model], list[models.Model]] = defaultdict(list)
    for proposal in proposals:
        for row in _build_kind_rows(proposal):
            by_model[type(row)].append(row)
    for rows in by_model.values():
        core_actions.bulk_insert(rows)
    core_actions.bulk_insert([_build_revision(each) for each in contributions])
    core_actions.bulk_insert([_build_contact(each) for each in proposals if each.contact])
    core_actions.bulk_insert(transitions)
    record.enqueue_jobs(transitions)


def _set_contribution_fields(proposal: Proposal, themes: dict[str, Any]) -> None:
    """Set the contribution's fields from the proposal. `themes` caches the themes by slug."""
    contribution = proposal.contribution
    content = proposal.content
    situation = contribution.situation
    if situation is not None and situation.is_closed:
        raise rules.NotAllowedError(rules.get_closed_message())
    contribution.nature = situation.nature if situation else Nature.REAL
    contribution.secret_hash = ids.hash_secret(ids.generate_secret())
    contribution.created_at = clock.now()
    slug = content.get("theme", "")
    lifecycle_content.set_shared_fields(
        contribution, {k: v for k, v in content.items() if k != "theme" or slug not in themes}
    )
    contribution.theme = themes.setdefault(slug, contribution.theme)


def _build_history(proposal: Proposal, publisher: rules.Principal) -> list[Transition]:
    contribution = proposal.contribution
    first = record.build_transition(
        contribution, None, rules.SYSTEM, verb=Verb.PROPOSE, source="", target=State.PROPOSED, role=Role.SYSTEM
    )
    if not proposal.is_published:
        return [first]
    move, role = rules.check_move(contribution, Verb.PUBLISH, publisher)
    contribution.state = move.target
    contribution.published_at = clock.now()
    decide.mark_verified(contribution)
    fields = {"verb": Verb.PUBLISH, "source": State.PROPOSED, "target": move.target, "role": role}
    return [first, record.build_transition(contribution, first, publisher, **fields)]


def _replace_taken_references(contributions: Sequence[Contribution]) -> None:
    while taken := set(
        Contribution.objects.filter(reference__in=[each.reference for each in contributions]).values_list("reference")
    ):
        for each in contributions:
            each.reference = ids.generate_reference() if (each.reference,) in taken else each.reference


def _build_kind_rows(proposal: Proposal) -> list[models.Model]:
    contribution = proposal.contribution
    build = registry.get_kind(contribution.kind).build
    assert build is not None, "only a kind with `build` is created in bulk"
    return build(contribution, proposal.content)


def _build_revision(contribution: Contribution) -> Revision:
    content = queries.get_content(contribution)
    return Revision(contribution=contribution, number=1, content=content, role=Role.SYSTEM, created_at=clock.now())


def _build_contact(proposal: Proposal) -> Contact:
    contact = lifecycle_contact.build_contact(proposal.contribution, Purpose.AUTHOR)
    return lifecycle_contact.set_details(contact, proposal.contact)
