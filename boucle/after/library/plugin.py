"""What the library, its kits, notebooks and research sessions add to the site."""

from collections.abc import Iterator
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import ArticleType, NotebookPreset
from boucle.after.library.models import Article, Draft, Notebook
from boucle.after.library.notebooks.queries import list_notebooks
from boucle.commons.plugins.registry import FirstStep, Link, MenuGroup, Method, Plugin, Tool, select_in
from boucle.foundation.territories.models import Territory

MAX_READINGS = 6
PRESET_LABELS: dict[str, Any] = {NotebookPreset.KIT: _("Emergency kit"), NotebookPreset.PARENTS: _("Parents")}
TOOLS = (
    Tool(
        "kit",
        _("Before, during and after kit"),
        _("Give residents practical sheets for each stage of a crisis."),
        "backpack",
        "library:kit",
        [select_in(Notebook, preset=NotebookPreset.KIT)],
        group=MenuGroup.PLAN,
    ),
    Tool(
        "sessions",
        _("Research sessions"),
        _("Bring researchers and practitioners together, and keep what they said."),
        "graduation-cap",
        "library:sessions",
        [select_in(Draft), select_in(Article, "contribution__territory", type=ArticleType.SESSION)],
        group=MenuGroup.LESSONS,
        pages=["boucle.after.library.urls.session_patterns"],
    ),
    Tool(
        "notebooks",
        _("Watch notebooks"),
        _("Collect what was published on one subject, and print it as a booklet."),
        "notebook-text",
        "library:notebooks",
        [select_in(Notebook, preset="")],
        group=MenuGroup.LESSONS,
    ),
)


def _iter_menu_links(place: Territory) -> Iterator[Link]:
    """The public kit and parents' space. A commune without its own gets its group's."""
    public = Notebook.objects.filter(territory__inward__inside=place, is_open=True, preset__in=PRESET_LABELS)
    nearest = dict(public.order_by("-territory__inward__distance").values_list("preset", "slug"))
    for preset, slug in sorted(nearest.items()):
        yield Link(PRESET_LABELS[preset], reverse("library:notebook", args=[slug]))


def _iter_readings(place: Territory) -> Iterator[Link]:
    for notebook in list_notebooks(place, is_editor=False)[:MAX_READINGS]:
        yield Link(notebook.title, reverse("library:notebook", args=[notebook.slug]))


PLUGIN = Plugin(
    rank=3,
    tools=TOOLS,
    methods=[
        Method("Connecteur Recherche", _("Researchers and practitioners meet on one theme."), "library:new_session")
    ],
    first_steps=[
        FirstStep(
            "research",
            _("First research session"),
            _("Prepare one, or import the report of a past one."),
            "library:sessions",
            [Draft.objects.all(), Article.objects.filter(type=ArticleType.SESSION)],
        )
    ],
    list_menu_links=_iter_menu_links,
    list_readings=_iter_readings,
)
