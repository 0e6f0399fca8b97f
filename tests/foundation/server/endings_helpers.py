"""Helpers that `test_endings.py` shares with other tests."""

from django.db import transaction

from boucle.foundation.personal_data.actions import endings
from boucle.foundation.personal_data.models import Ending


def undo_and_replay(act):
    """A rollback stands for the restore. Return the text of the journal."""
    with transaction.atomic():
        act()
        ended = list(Ending.objects.all())
        transaction.set_rollback(True)
    assert endings.replay(ended).failed == []
    return str([each.content for each in ended])
