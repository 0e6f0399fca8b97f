"""Log entries written for events of the packages below."""

from typing import Any

from boucle.during.watch import actions
from boucle.during.watch.enums import Priority
from boucle.during.watch.log import lines
from boucle.foundation.situations.models import Situation


def log_danger(*, situation: Situation | None, summary: str, **kwargs: Any) -> None:
    if situation is not None and not situation.is_closed:
        lines.write_line(room=actions.open_room(situation), draft=lines.LineDraft(summary, priority=Priority.URGENT))
