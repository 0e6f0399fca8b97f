"""What the directory of people and organisations adds to the site."""

from django.utils.translation import gettext_lazy as _

from boucle.commons.plugins.registry import Entry, MenuGroup, Plugin, Tool, select_in
from boucle.foundation.lifecycle.models import Contribution

TOOL = Tool(
    "actors",
    _("Map of actors"),
    _("See who works on which risk, and who works with whom."),
    "network",
    "directory:map",
    [select_in(Contribution, kind="actor")],
    group=MenuGroup.PLAN,
)
PLUGIN = Plugin(rank=4, tools=[TOOL], footer=[Entry(_("Who does what"), "directory:list")])
