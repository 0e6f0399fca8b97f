"""Save what a site is for, and switch the tools of a territory's menu."""

from collections.abc import Collection

from django.db import transaction

from boucle.commons.plugins.registry import Tool
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.site.registry.tools import get_tools
from boucle.site.setup import purposes


@transaction.atomic
def save_purposes(*, territory: Territory | None, before: Collection[str], chosen: Collection[str]) -> None:
    """Switch only the tools of the answers that changed, so that those added by hand stay."""
    save_settings(values={purposes.SETTING: " ".join(chosen)})
    if territory is None:
        return
    for key in {*before} ^ {*chosen}:
        for tool in (get_tools()[each] for each in purposes.PURPOSES[key].tool_keys):
            switch_tool(territory=territory, tool=tool, is_on=key in chosen)


def switch_tool(*, territory: Territory, tool: Tool, is_on: bool) -> None:
    for key in tool.former_keys:
        territories_actions.switch_tool(territory=territory, key=key, is_on=False)
    if tool.is_default:
        territories_actions.switch_tool(territory=territory, key=tool.off_key, is_on=not is_on)
    else:
        territories_actions.switch_tool(territory=territory, key=tool.key, is_on=is_on)
