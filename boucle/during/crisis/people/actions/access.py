"""Record who reads the names on a list of people."""

from collections.abc import Iterable
from datetime import timedelta

from boucle.during.cases.models import Case
from boucle.during.crisis.models import CaseAccess, Zone
from boucle.during.crisis.people.unaccounted import Unaccounted, load_unaccounted
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.columns import fit
from boucle.foundation.personal_data.actions import access_log
from boucle.foundation.situations.models import Situation


def log_access(
    *,
    situation: Situation,
    cases: Iterable[Case],
    user: User | None,
    team: str = "",
    period: timedelta = access_log.SAME_READING,
) -> None:
    named = [case for case in cases if case.name or case.phones]
    if not named:
        return
    reader = {"situation": situation, "user": user, "team": fit(CaseAccess, "team", team)}
    new = access_log.record_list(CaseAccess, "case_ids", [case.pk for case in named], period=period, **reader)
    if contacts := [case.contact_id for case in named if case.pk in new and case.contact_id]:
        people = RegisteredPerson.objects.filter(contact__in=contacts).select_related("territory", "contact")
        register_actions.log_view(people=people, user=user)


def load_and_log_unaccounted(*, situation: Situation, user: User, zone: Zone | None = None, limit: int) -> Unaccounted:
    """Return who is not accounted for. Names are for those who may read the list of people, and are logged."""
    may_read = accounts_rules.can(user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None)
    found = load_unaccounted(situation, zone=zone, limit=limit if may_read else 0)
    log_access(situation=situation, cases=[row.case for row in found.rows], user=user)
    return found
