"""The tools that a territory may do without. The staff menu shows one once it is switched on or holds data."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache, lru_cache

from django.utils.translation import gettext_lazy as _

from boucle.before.dominos.models import Inventory, PowerCut
from boucle.before.plans.models import Plan
from boucle.commons.plugins.registry import Method, Records, Tool, list_plugins, select_in
from boucle.during.mutual_aid.models import Campaign, Circle, InterestCall, RegisteredPerson
from boucle.foundation.core.counts import Column, compile_test
from boucle.foundation.lifecycle.models import Contribution

MAX_COMPILED = 1024

PLAN = Tool(
    "plan",
    _("Emergency plan"),
    _("Keep the commune’s records, write its plan, and alert residents."),
    "book-open",
    "plans:managed_plans",
    (select_in(Plan),),
    is_default=True,
)
WELFARE_CALLS = Tool(
    "welfare_calls",
    _("Welfare calls"),
    _("Keep the register of vulnerable people, and phone them in a heatwave or a power cut."),
    "phone",
    "mutual_aid:campaigns",
    (select_in(RegisteredPerson), select_in(Campaign)),
)
MUTUAL_AID = Tool(
    "mutual_aid",
    _("Requests for help"),
    _("Match the residents who need a hand with volunteers."),
    "hand-helping",
    "mutual_aid:board",
    (select_in(Contribution, kind__in=("need", "offer")), select_in(Circle), select_in(InterestCall)),
)
DIRECTORY = Tool(
    "directory",
    _("Help directory"),
    _("Publish the places and services that residents propose, once they are checked."),
    "map-pin",
    "moderation:dashboard",
    (select_in(Contribution, kind="initiative"),),
    former_keys=("parents",),
)
DOMINOS = Tool(
    "dominos",
    _("Domino effects"),
    _("See which services a power cut would stop, and in what order."),
    "workflow",
    "dominos:list",
    (select_in(Inventory), select_in(PowerCut, "plan__territory")),
)
LOCKDOWN = Method(
    _("Lockdown help directory"),
    _("Residents propose listings and referents check them, as in Lyon."),
    "crisis:start",
    "?event=confinement-sanitaire",
)


@cache
def get_tools() -> Mapping[str, Tool]:
    """Return the site's own tools, then those of the plugins, by key."""
    found = {tool.key: tool for tool in (PLAN, WELFARE_CALLS, MUTUAL_AID, DIRECTORY, DOMINOS)}
    for tool in (tool for plugin in list_plugins() for tool in plugin.tools):
        first = found.get(tool.key)
        found[tool.key] = _combine(first, tool) if first else tool
    return found


def _combine(first: Tool, second: Tool) -> Tool:
    return replace(first, records=[*first.records, *second.records], pages=[*first.pages, *second.pages])


def list_methods() -> list[Method]:
    return [*(method for plugin in list_plugins() for method in plugin.methods), LOCKDOWN]


def select_records(tools: Iterable[Tool], places: Sequence[int]) -> dict[str, Column]:
    """Look for the tools' records in these territories or inside them, with `count_together`."""
    return {
        f"{tool.key}.{at}": _compile(select, tuple(places)) for tool in tools for at, select in enumerate(tool.records)
    }


@lru_cache(maxsize=MAX_COMPILED)
def _compile(select: Records, places: tuple[int, ...]) -> Column:
    return compile_test(select(places))


def holds_data(tool: Tool, counts: Mapping[str, int]) -> bool:
    """`counts` has the counts of `select_records`."""
    return any(counts[f"{tool.key}.{at}"] for at in range(len(tool.records)))
