"""Split a household that may be in a shelter's register."""

from uuid import UUID

from django.db import transaction

from boucle.during.cases import queries
from boucle.during.cases.actions import splits
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Household
from boucle.during.crisis.shelters.actions import register


@transaction.atomic
def split_household(*, case: Case, member: Case | None, name: str, size: int, report: Report, form_key: UUID) -> Case:
    """Those who leave the others also leave their line in the register. A form that is sent twice counts once."""
    if Case.objects.filter(situation=case.situation_id, key=f"split:{form_key}").exists():
        return case
    remaining = case.headcount - (member.size if member else size)
    rest = splits.split(case=case, member=member, name=name, size=size, report=report, form_key=form_key)
    excess = 0 if rest.kind == CaseKind.SITE else rest.headcount - remaining
    stays = list(Household.objects.filter(queries.match_group(rest, "case__"), is_superseded=False))
    stay = next((each for each in stays if each.size + (each.left_behind or 0) > excess), None)
    if stay and excess > 0:
        absent = min(excess, rest.headcount - sum(each.size for each in stays), stay.left_behind or 0)
        draft = register.HouseholdDraft(
            stay.name,
            max(1, stay.size - (excess - absent)),
            stay.phone,
            stay.address,
            stay.needs,
            left_behind=(stay.left_behind or 0) - absent,
        )
        register.update_household(household=stay, user=report.user, draft=draft)
    return rest
