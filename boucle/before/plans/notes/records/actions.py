"""Close a proposal once the contact or the place that it concerns has been saved."""

from django.db import transaction

from boucle.before.plans.enums import NoteResolution
from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions as notes_actions
from boucle.foundation.accounts.models import User


@transaction.atomic
def close_proposal(*, note: Note, user: User) -> None:
    locked = notes_actions.lock_note(note, user, None)
    if locked.resolution != NoteResolution.TAKEN:
        notes_actions.mark_taken(locked, user, locked.section)
