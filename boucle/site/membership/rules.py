"""Who may take a commune's archive, and when a commune may leave."""

from django.utils.translation import gettext as _

from boucle.during.crisis.enums import RequestStepKind
from boucle.during.crisis.models import ResourceRequest
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.personal_data import queries as personal_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


def check_download(user: User, commune: Territory) -> None:
    accounts_rules.check_speak_for(user, commune.pk)
    accounts_rules.check_right(user, Right.EXPORT, territory_id=commune.pk, theme_id=None)


def find_obstacle(commune: Territory) -> str:
    """Return why a commune can neither leave nor be erased now, or ""."""
    if crisis := Situation.objects.filter(territory=commune, nature=Nature.REAL, closed_at=None).first():
        return _("You cannot leave during a crisis. First close “%(name)s”.") % {"name": crisis.name}
    if personal_queries.has_emergency(commune):
        return _("An emergency is still open in the commune. Record its outcome before you leave.")
    if ResourceRequest.objects.filter(territory=commune, state=RequestStepKind.ACCEPTED, is_exercise=False).exists():
        return _("A loan is still out. Record its return before you leave.")
    return ""
