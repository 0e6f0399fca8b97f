"""Import permissions, and import and API errors."""

from django.core.exceptions import PermissionDenied
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


class ImportRefusedError(NotAllowedError):
    """The file or its destination is unacceptable; the message is shown to the user."""


def can_import(user: object, territory: Territory) -> bool:
    return isinstance(user, User) and accounts_rules.can_coordinate(user, territory.pk)


def check_import(user: object, territory: Territory) -> None:
    if not can_import(user, territory):
        raise PermissionDenied(_("Only the coordinators of this territory import files."))


def check_situation(situation: Situation | None) -> None:
    if situation is not None and situation.is_closed:
        raise ImportRefusedError(
            _("The situation “%(name)s” is closed: nothing can be added to it.") % {"name": situation.name}
        )


class RateLimitError(Exception):
    """The API key reached its hourly write limit. The client may retry after `seconds`."""

    def __init__(self, seconds: int) -> None:
        super().__init__(_("This key has reached its hourly quota. Try again in %(n)s seconds.") % {"n": seconds})
        self.seconds = seconds
