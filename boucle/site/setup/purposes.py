"""What a site is for. The answer chooses the steps of its set-up and the tools in its menu."""

from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy as _

SETTING = "purposes"  # keys, separated by spaces
PLAN, DIRECTORY, PARTICIPATION, RESEARCH = "plan", "directory", "participation", "research"


class Purpose(NamedTuple):
    label: Any  # lazy translation
    tool_keys: tuple[str, ...]


PURPOSES = {
    PLAN: Purpose(_("An emergency plan, its exercises and its crises"), ("plan",)),
    DIRECTORY: Purpose(_("A help directory and mutual aid, as in a lockdown"), ("directory", "mutual_aid")),
    PARTICIPATION: Purpose(_("Participation: Delphi surveys, workshops, field surveys"), ("participation", "kit")),
    RESEARCH: Purpose(_("Research sessions and watch notebooks"), ("sessions", "notebooks")),
}


def list_chosen(stored: dict[str, str]) -> list[str]:
    """A site that has not answered is for a plan."""
    return stored.get(SETTING, PLAN).split()
