"""Who may work on a recovery, what the mayor may certify, and how long files are kept."""

from datetime import timedelta

from boucle.after.recovery.enums import STRICKEN
from boucle.after.recovery.models import Recovery, VictimFile
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.queries import AnyUser

RETENTION = timedelta(days=730)  # after a file is closed: a commune has 24 months to ask for recognition
MAX_PHOTOS = 30  # in one file


def check_operate(recovery: Recovery, user: AnyUser) -> None:
    accounts_rules.check_right(user, Right.OPERATE, territory_id=recovery.territory_id, theme_id=None)


def can_certify(file: VictimFile) -> bool:
    """The mayor signs only what staff have checked."""
    is_identified = bool(file.household.name and file.household.address)
    return is_identified and file.is_checked and file.damage in STRICKEN
