"""What a site is for. The answer chooses the steps of its set-up and the tools in its menu."""

from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy as _

from boucle.site.registry import tools

SETTING = "purposes"  # keys, separated by spaces
PLAN, DIRECTORY, PARTICIPATION, RESEARCH = "plan", "directory", "participation", "research"


class Purpose(NamedTuple):
    label: Any  # lazy translation
    tools: tuple[tools.Tool, ...]


PURPOSES = {
    PLAN: Purpose(_("An emergency plan, its exercises and its crises"), (tools.PLAN,)),
    DIRECTORY: Purpose(_("A help directory and mutual aid, as in a lockdown"), (tools.DIRECTORY, tools.MUTUAL_AID)),
    PARTICIPATION: Purpose(
        _("Participation: Delphi surveys, workshops, field surveys"), (tools.PARTICIPATION, tools.KIT)
    ),
    RESEARCH: Purpose(_("Research sessions and watch notebooks"), (tools.SESSIONS, tools.NOTEBOOKS)),
}


def list_chosen(stored: dict[str, str]) -> list[str]:
    """A site that has not answered is for a plan."""
    return stored.get(SETTING, PLAN).split()
