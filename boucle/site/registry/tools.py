"""The tools that a territory may do without. The staff menu shows one once it is switched on or holds data."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Model, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import ArticleType, NotebookPreset
from boucle.after.library.models import Article, Draft, Notebook
from boucle.before.dominos.models import Inventory, PowerCut
from boucle.during.mutual_aid.models import Campaign, Circle, InterestCall, RegisteredPerson
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.models import Survey
from boucle.together.workshops.models import Lab

Records = Callable[[Sequence[int]], QuerySet[Any]]  # selects what lies in these territories


@dataclass(frozen=True, eq=False)
class Tool:
    key: str  # stored in `Territory.tools`
    label: Any  # lazy translation
    summary: Any  # lazy translation
    icon: str
    route: str  # of its first page, which takes a territory's slug
    records: Sequence[Records]


def _select(model: type[Model], path: str = "territory", **conditions: Any) -> Records:
    return lambda places: model._default_manager.filter(**{f"{path}__outward__outside__in": places}, **conditions)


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
)
KIT = Tool(
    "kit",
    _("Before, during and after kit"),
    _("Give residents practical sheets for each stage of a crisis."),
    "backpack",
    "library:kit",
    (_select(Notebook, preset=NotebookPreset.KIT),),
)
PARENTS = Tool(
    "parents",
    _("Parents’ space"),
    _("Gather childcare, school news and advice for families."),
    "baby",
    "library:parents",
    (_select(Notebook, preset=NotebookPreset.PARENTS),),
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
WORKSHOPS = Tool(
    "workshops",
    _("Workshops"),
    _("Run a meeting with tables, notes and votes, then publish its report."),
    "presentation",
    "workshops:prepared",
    (_select(Contribution, kind="workshop"),),
)
CONSULTATIONS = Tool(
    "consultations",
    _("Consultations"),
    _("Ask residents or experts, by vote or by Delphi survey."),
    "vote",
    "consultations:prepared",
    (_select(Contribution, kind="consultation"),),
)
BUDGETS = Tool(
    "budgets",
    _("Participatory budgets"),
    _("Collect ideas, put them to the vote and follow the projects."),
    "coins",
    "consultations:budgets",
    (_select(Contribution, kind="consultation", consultation__ideas_until__isnull=False),),
)
SURVEYS = Tool(
    "surveys",
    _("Field surveys"),
    _("Interview residents at the door, with or without a network."),
    "clipboard-list",
    "consultations:surveys",
    (_select(Survey),),
)
PANEL = Tool(
    "panel",
    _("Standing panel"),
    _("Invite the same volunteers to each new workshop or consultation."),
    "users",
    "workshops:lab_dashboard",
    (_select(Lab),),
)
SESSIONS = Tool(
    "sessions",
    _("Research sessions"),
    _("Bring researchers and practitioners together, and keep what they said."),
    "graduation-cap",
    "library:sessions",
    (_select(Draft), _select(Article, "contribution__territory", type=ArticleType.SESSION)),
)
TOOLS = (
    WELFARE_CALLS,
    MUTUAL_AID,
    DIRECTORY,
    KIT,
    PARENTS,
    DOMINOS,
    ACTORS,
    WORKSHOPS,
    CONSULTATIONS,
    BUDGETS,
    SURVEYS,
    PANEL,
    SESSIONS,
)


def select_records(tools: Iterable[Tool], places: Sequence[int]) -> dict[str, QuerySet[Any]]:
    """Select the tools' records in these territories or inside them, for `count_together`."""
    return {f"{tool.key}.{at}": select(places) for tool in tools for at, select in enumerate(tool.records)}


def holds_data(tool: Tool, counts: Mapping[str, int]) -> bool:
    """`counts` has the counts of `select_records`."""
    return any(counts[f"{tool.key}.{at}"] for at in range(len(tool.records)))
