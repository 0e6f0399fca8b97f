"""The tools that a territory may do without. The staff menu shows one once it is switched on or holds data."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, NamedTuple

from django.db.models import Model, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import ArticleType, NotebookPreset
from boucle.after.library.models import Article, Draft, Notebook
from boucle.before.dominos.models import Inventory, PowerCut
from boucle.before.plans.models import Plan
from boucle.during.mutual_aid.models import Campaign, Circle, InterestCall, RegisteredPerson
from boucle.foundation.core.counts import Column, compile_test
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.models import Survey
from boucle.together.workshops.models import Lab

Records = Callable[[Sequence[int]], QuerySet[Any]]  # selects what lies in these territories
MAX_COMPILED = 1024


@dataclass(frozen=True, eq=False)
class Tool:
    key: str  # stored in `Territory.tools`
    label: Any  # lazy translation
    summary: Any  # lazy translation
    icon: str
    route: str  # of its first page, which takes a territory's slug
    records: Sequence[Records]
    former_keys: Sequence[str] = ()  # of the tools merged into it, which may still be stored or posted
    is_default: bool = False  # it is on until it is switched off

    @property
    def keys(self) -> set[str]:
        return {self.key, *self.former_keys}

    @property
    def off_key(self) -> str:
        return f"no_{self.key}"

    def is_on(self, territory: Territory) -> bool:
        stored = territory.tools.split()
        return self.off_key not in stored if self.is_default else not self.keys.isdisjoint(stored)


class Method(NamedTuple):
    """Something that a tool does, under the name by which people know it."""

    label: Any  # lazy translation
    summary: Any  # lazy translation
    route: str  # takes a territory's slug
    query: str = ""


def _select(model: type[Model], path: str = "territory", **conditions: Any) -> Records:
    return lambda places: model._default_manager.filter(**{f"{path}__outward__outside__in": places}, **conditions)


PLAN = Tool(
    "plan",
    _("Emergency plan"),
    _("Keep the commune’s records, write its plan, and alert residents."),
    "book-open",
    "plans:managed_plans",
    (_select(Plan),),
    is_default=True,
)
WELFARE_CALLS = Tool(
    "welfare_calls",
    _("Welfare calls"),
    _("Keep the register of vulnerable people, and phone them in a heatwave or a power cut."),
    "phone",
    "mutual_aid:campaigns",
    (_select(RegisteredPerson), _select(Campaign)),
)
MUTUAL_AID = Tool(
    "mutual_aid",
    _("Requests for help"),
    _("Match the residents who need a hand with volunteers."),
    "hand-helping",
    "mutual_aid:board",
    (_select(Contribution, kind__in=("need", "offer")), _select(Circle), _select(InterestCall)),
)
DIRECTORY = Tool(
    "directory",
    _("Help directory"),
    _("Publish the places and services that residents propose, once they are checked."),
    "map-pin",
    "moderation:dashboard",
    (_select(Contribution, kind="initiative"),),
    former_keys=("parents",),
)
KIT = Tool(
    "kit",
    _("Before, during and after kit"),
    _("Give residents practical sheets for each stage of a crisis."),
    "backpack",
    "library:kit",
    (_select(Notebook, preset=NotebookPreset.KIT),),
)
DOMINOS = Tool(
    "dominos",
    _("Domino effects"),
    _("See which services a power cut would stop, and in what order."),
    "workflow",
    "dominos:list",
    (_select(Inventory), _select(PowerCut, "plan__territory")),
)
ACTORS = Tool(
    "actors",
    _("Map of actors"),
    _("See who works on which risk, and who works with whom."),
    "network",
    "directory:map",
    (_select(Contribution, kind="actor"),),
)
PARTICIPATION = Tool(
    "participation",
    _("Participation"),
    _("Run Delphi surveys, workshops, votes, participatory budgets, field surveys and a standing panel."),
    "messages-square",
    "site:participation",
    (_select(Contribution, kind__in=("workshop", "consultation")), _select(Survey), _select(Lab)),
    former_keys=("workshops", "consultations", "budgets", "surveys", "panel"),
)
SESSIONS = Tool(
    "sessions",
    _("Research sessions"),
    _("Bring researchers and practitioners together, and keep what they said."),
    "graduation-cap",
    "library:sessions",
    (_select(Draft), _select(Article, "contribution__territory", type=ArticleType.SESSION)),
)
NOTEBOOKS = Tool(
    "notebooks",
    _("Watch notebooks"),
    _("Collect what was published on one subject, and print it as a booklet."),
    "notebook-text",
    "library:notebooks",
    (_select(Notebook, preset=""),),
)
METHODS = (
    Method(_("Delphi survey"), _("Experts rate proposals in anonymous rounds."), "consultations:new", "?method=delphi"),
    Method(
        _("Living Lab workshop"),
        _("Three tables compare planning models, as in Liège."),
        "workshops:new",
        "?format=liege",
    ),
    Method(_("Focus group"), _("Eight people speak in turn."), "workshops:new", "?format=focus"),
    Method(_("Prospective scenarios"), _("Four futures, then recommendations."), "workshops:new", "?format=foresight"),
    Method(_("Participatory budget"), _("Residents propose projects, then vote."), "consultations:budget_new"),
    Method(_("Field survey"), _("Interviews, coded and compared between sites."), "consultations:survey_new"),
    Method("Connecteur Recherche", _("Researchers and practitioners meet on one theme."), "library:new_session"),
    Method(
        _("Lockdown help directory"),
        _("Residents propose listings and referents check them, as in Lyon."),
        "crisis:start",
        "?event=confinement-sanitaire",
    ),
)
TOOLS = (
    PLAN,
    WELFARE_CALLS,
    MUTUAL_AID,
    DIRECTORY,
    KIT,
    DOMINOS,
    ACTORS,
    PARTICIPATION,
    SESSIONS,
    NOTEBOOKS,
)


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
