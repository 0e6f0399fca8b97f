"""Checks on a situation's state. They do not depend on the user."""

from datetime import date

from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.situations.models import Situation


def check_situation_open(situation: Situation) -> None:
    if situation.is_closed:
        raise NotAllowedError(_("This situation is closed and can no longer be edited."))


def check_end_review(day: date) -> None:
    if day < clock.today():
        raise NotAllowedError(_("The end review is in the past: choose today or a later day."))


def check_version(situation: Situation, seen: str) -> None:
    """Raise NotAllowedError unless `seen`, the version that a form showed, is current. An empty `seen` passes."""
    if seen and seen != get_version(situation):
        raise NotAllowedError(
            _("These texts have changed since you opened this page. Review them; your input has been kept.")
        )


def get_version(situation: Situation) -> str:
    """Return a value that changes whenever the texts are saved, for optimistic locking."""
    return situation.revised_at.isoformat() if situation.revised_at else "0"
