"""Who may read a note and decide on it, and when it may be public."""

from django.utils.translation import gettext as _

from boucle.before.plans import queries, rules
from boucle.before.plans.models import Note
from boucle.before.plans.notes import queries as notes_queries
from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.lifecycle.enums import Origin, State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError


def can_see(note: Note, user: AnyUser) -> bool:
    contribution = note.contribution
    plan = note.section.plan
    if note.is_public:
        return True
    if not user.is_authenticated or contribution.state not in (State.PROPOSED, State.PUBLISHED):
        return False
    if note.awaits_moderation:
        return contribution.author_id == user.pk or rules.can_manage(plan, user)
    if rules.is_staff(plan, user):
        return True
    return contribution.author_id == user.pk and note.section.is_public and not note.is_internal


def list_visible_proposals(source: Contribution, user: AnyUser) -> list[Note]:
    notes = notes_queries.list_proposals(source)
    return [note for note in notes if can_see(note, user) and rules.can_see(note.section, user)]


def can_publish(note: Note) -> bool:
    """A staff proposal quotes its section and its source: if it was made in private, it stays private."""
    if note.contribution.origin != Origin.STAFF:
        return True
    if note.is_internal:
        return False
    dates = (note.section.plan.opened_at, note.section.contribution.published_at)
    was_public = all(date is not None and date <= note.contribution.created_at for date in dates)
    is_into_public = note.taken_into is None or note.taken_into.contribution.is_public
    return was_public and note.section.is_public and is_into_public and (not note.source or note.source.is_public)


def check_publication(contribution: Contribution, verb: str) -> None:
    note = queries.find_note_of_contribution(contribution) if verb == Verb.PUBLISH else None
    if note is not None and not can_publish(note):
        raise NotAllowedError(_("This proposal is for the crisis staff only: decide on it from the plan."))
