"""Find the recovery of a staff page, check its reader's right, and log whose files they see."""

from collections.abc import Iterable

from django.shortcuts import get_object_or_404

from boucle.after.recovery import rules
from boucle.after.recovery.models import Recovery, VictimFile
from boucle.after.recovery.queries.recoveries import select_recoveries
from boucle.foundation.accounts.rules import check_coordinate
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.lifecycle.actions.contact import log_contact_access
from boucle.foundation.situations.views import layout

PAGE_SIZE = 25


def get_recovery(request: MemberRequest, number: int) -> Recovery:
    recovery = get_object_or_404(select_recoveries(), pk=number)
    rules.check_operate(recovery, request.user)
    layout.set_page_context(request, recovery.territory, None)
    return recovery


def get_coordinated_recovery(request: MemberRequest, number: int) -> Recovery:
    recovery = get_recovery(request, number)
    check_coordinate(request.user, recovery.territory_id)
    return recovery


def log_access(request: MemberRequest, shown: Iterable[VictimFile]) -> None:
    log_contact_access(contacts=[each.contact for each in shown if each.contact], reader=request.user)
