"""Ask again for news of the people on the list."""

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import CaseInstruction, CaseKind, StatusSource
from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room
from boucle.during.crisis.queries import is_exercise
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.models import Callee, RegisteredPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.actions import invalidate_pages
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting


@transaction.atomic
def start_round(
    *,
    room: Room,
    user: User,
    is_for_all: bool = False,
    hours: int | None = None,
    script: str = "",
    is_automatic: bool = False,
) -> None:
    """Ask again for news of the register's people, or of everybody. `hours` sets how often rounds then repeat."""
    rules.check_operate(room, user)
    situation = _lock_open_room(room).situation
    Room.objects.filter(pk=room.pk).update(round_hours=hours or room.round_hours, has_automatic_rounds=is_automatic)
    if is_for_all:
        Room.objects.filter(pk=room.pk).update(asks_news=True)
        invalidate_pages(situation)  # the residents' form now offers to give news
    cases = queries.select_cases(situation)
    # Whether they have left is for the crisis that evacuates them to ask.
    asked = cases.exclude(Q(instruction=CaseInstruction.LEAVE) & ~Q(zone__room=room))
    asked = asked.exclude(queries.IS_ADDRESS, instruction=CaseInstruction.RETURN)
    status.ask_again(cases=asked if is_for_all else asked.filter(kind=CaseKind.PERSON), source=StatusSource.ROUND)
    running = Callee.objects.filter(campaign__situation=situation, campaign__ended_at=None)
    register = RegisteredPerson.objects.filter(match_granting([situation.territory_id], GroupAccess.ACT, "territory"))
    people = [] if is_exercise(room) else list(register.exclude(contact__in=running.values("contact")))
    if people:
        calls_actions.start_campaign(
            territory=situation.territory,
            user=user,
            name=situation.name,
            script=script,
            people=people,
            situation=situation,
        )
    elif not cases.exists():
        raise NotAllowedError(_("Nobody is on the list, and the register of vulnerable people is empty."))
    else:
        entries.create_entry(
            room=room, draft=entries.EntryDraft(site_gettext("New round of calls and visits.")), user=user
        )


def _lock_open_room(room: Room) -> Room:
    locked = actions.lock_room(room)
    if locked.situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    return locked
