"""Read where the crisis team meets in the plan's own text, so that a change there reaches the map and every pack."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from django.utils.translation import gettext as _

from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

LINE = r"(?im)^[-* ]*(?:{})[*\xa0\u202f ]*:[* ]*(\S.*)$"
MEETING = re.compile(LINE.format("lieu de réunion|poste de commandement|centre de crise|meeting place"))
FALLBACK = re.compile(LINE.format("(?:lieu|site) de repli|fallback location"))


@dataclass(frozen=True)
class CommandPost:
    label: str
    place: str  # a room and an address, in any order

    def locate(self, territory: Territory) -> tuple[float, float] | None:
        return reader.find_point(self.place, inside=territory)


def find_command_posts(texts: Iterable[str]) -> list[CommandPost]:
    text = "\n".join(texts)
    patterns = {_("Command post"): MEETING, _("Fallback location"): FALLBACK}
    return [CommandPost(label, found[1].strip()) for label, each in patterns.items() if (found := each.search(text))]
