"""Record a call without its page."""

from uuid import uuid4

from boucle.during.cases.actions.picks import Pick
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.people.actions.intake import take_answers
from boucle.during.crisis.people.actions.staff_news import StaffDesk
from boucle.during.crisis.people.answers import Answers, What
from boucle.foundation.territories.addresses.reader import read_address


def record_call(room, user, *, text, place="", name="", phone="", is_urgent=False, case=None, **options):
    """Return its message. With `case="new"`, the caller says that the call is about them."""
    town = options.pop("territory", room.situation.territory)
    is_own = case == "new"
    answers = Answers(
        key=options.pop("key", None) or uuid4(),
        place=town,
        what=What.DANGER if is_urgent else options.pop("what", ""),
        location=read_address(place, town),
        name=name if is_own else "",
        is_own=is_own,
        phone=phone,
        note=text,
    )
    origin = Origin(options.pop("origin", "phone"))
    pick = Pick(case_id=None if is_own else case)
    desk = StaffDesk(room=room, user=user, origin=origin, caller_name=name, pick=pick, **options)
    return take_answers(answers=answers, desk=desk).message
