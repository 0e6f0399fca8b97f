"""Load what a moderator sees about one contribution: history, possible duplicates, allowed decisions and panels."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from boucle.commons.moderation.queries import changes as moderation_changes
from boucle.commons.opendata.queries import imports
from boucle.commons.search.fulltext import similarity
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution, Transition

DECISIONS = (Verb.PUBLISH, Verb.RETURN, Verb.REJECT, Verb.VERIFY, Verb.ARCHIVE, Verb.RESTORE, Verb.MERGE, Verb.REVISE)
DECIDING_VERBS = frozenset(DECISIONS) - {Verb.REVISE}


@dataclass(frozen=True)
class HistoryEntry:
    transition: Transition
    done: Any  # label of the action, such as "Published"
    who: Any  # the staff member's name or role; "" for the author; None for the system


@dataclass(frozen=True)
class SimilarItem:
    row: Contribution
    why: str  # such as "Similar title"
    distance_m: int | None
    can_merge: bool


@dataclass(frozen=True)
class UnderReview:
    row: Contribution
    kind: registry.Kind
    changes: moderation_changes.Changes
    steps: tuple[HistoryEntry, ...]  # newest first
    broken: int | None  # number of the first transition that breaks the hash chain
    similar: tuple[SimilarItem, ...]
    allowed_verbs: frozenset[Verb]
    contacts: tuple[str, ...]  # the contact fields that are filled in ("name", "email", "phone"), without their values
    panels: tuple[registry.Panel, ...]

    @property
    def can_decide(self) -> bool:
        return bool(self.allowed_verbs & DECIDING_VERBS)

    @property
    def import_warning(self) -> str:
        return imports.get_review_warning(self.row)

    @property
    def seen(self) -> int:
        """The contribution's version, which forms post back so that a stale decision can be detected."""
        return self.steps[0].transition.number if self.steps else 0


def build_item(contribution: Contribution, user: User) -> UnderReview:
    transitions = list(contribution.transitions.select_related("actor").order_by("number"))
    by = rules.Principal(user=user)
    allowed_verbs = rules.list_allowed_verbs(contribution, DECISIONS, by)
    kind = registry.get_kind(contribution.kind)
    return UnderReview(
        row=contribution,
        kind=kind,
        changes=moderation_changes.compute_changes(contribution),
        steps=tuple(build_history_entry(transition) for transition in reversed(transitions)),
        broken=lifecycle_queries.find_history_break(contribution, transitions),
        similar=tuple(_list_similar_items(contribution, user, can_merge=Verb.MERGE in allowed_verbs)),
        allowed_verbs=allowed_verbs,
        contacts=tuple(_list_contact_fields(contribution)),
        panels=tuple(panel for each in kind.panels if (panel := each(contribution)) is not None),
    )


def build_history_entry(transition: Transition) -> HistoryEntry:
    who: Any = None if transition.role == Role.SYSTEM else ""
    if transition.role in {Role.REFERENT, Role.COORDINATOR}:
        who = transition.actor.name if transition.actor and transition.actor.name else transition.get_role_display()
    return HistoryEntry(transition, lifecycle_queries.get_transition_label(transition), who)


def _list_contact_fields(contribution: Contribution) -> list[str]:
    contacts = contribution.contacts.values_list("name", "email", "phone")
    given = [any(column) for column in zip(*contacts, strict=True)]
    return [name for name, is_given in zip(("name", "email", "phone"), given, strict=False) if is_given]


def has_phone(contribution: Contribution) -> bool:
    return contribution.contacts.authors().exclude(phone="").exists()


def _list_similar_items(contribution: Contribution, user: User, *, can_merge: bool) -> list[SimilarItem]:
    if contribution.erased_at is not None:
        return []
    point = (
        (contribution.lat, contribution.lon) if contribution.lat is not None and contribution.lon is not None else None
    )
    around = contribution.territory.parent or contribution.territory
    similar_contributions = similarity.list_similar(
        contribution.title,
        contribution.text,
        around,
        contribution.theme,
        point,
        contribution.pk,
        kind=contribution.kind,
        situation=contribution.situation,
        include_waiting=True,
    )
    ids = [similar.row.id for similar in similar_contributions]
    contributions = Contribution.objects.select_related("territory", "theme")
    visible = contributions.filter(pk__in=ids).filter(
        accounts_queries.build_permission_filter(user, Right.SEE) | Q(state=State.PUBLISHED)
    )
    by_id = {each.pk: each for each in visible}
    return [
        SimilarItem(
            by_id[id_],
            similar_contribution.why,
            similar_contribution.distance_m,
            can_merge and _is_mergeable(contribution, by_id[id_]),
        )
        for id_, similar_contribution in zip(ids, similar_contributions, strict=True)
        if id_ in by_id
    ]


def _is_mergeable(contribution: Contribution, other: Contribution) -> bool:
    return contribution.kind == other.kind and contribution.nature == other.nature and other.merged_into_id is None


def can_edit(item: UnderReview) -> bool:
    """Return whether the user may revise the item and its kind provides a prefilled form."""
    return Verb.REVISE in item.allowed_verbs and item.kind.initial is not None and bool(item.kind.form_class)
