"""Chart and table of the ties (confirmed working relationships) between the people and organisations of a territory."""

from collections import Counter
from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.actors.enums import RESEARCH_ROLES
from boucle.foundation.actors.models import Actor, Tie
from boucle.foundation.actors.queries import ties as actors_ties
from boucle.foundation.figures.engine.arcs import ArcDiagram, Node
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.territories.models import Territory

MAX_DRAWN_ACTORS = 40  # the table lists them all


def build_ties_figure(territory: Territory) -> Figure | None:
    ties = actors_ties.list_territory_ties(territory)
    return _build_figure(territory, ties) if ties else None


def _build_figure(territory: Territory, ties: Sequence[Tie]) -> Figure:
    people = list_actors_by_degree(ties)
    drawn = people[:MAX_DRAWN_ACTORS]
    rank = {actor.pk: index for index, actor in enumerate(drawn)}
    pairs = [(rank[t.asker_id], rank[t.asked_id]) for t in ties if t.asker_id in rank and t.asked_id in rank]
    return Figure(
        key="liens",
        headline=_format_headline(people, ties),
        reading=_format_method_note(people),
        title=_("Who works with whom, %(place)s") % {"place": territory.name},
        description=_("Each actor has a line; an arc joins two who work with one another. The table says the same."),
        picture=ArcDiagram([_build_node(actor) for actor in drawn], pairs, [_("research"), _("in the field")]),
        table=_build_ties_table(territory, ties),
    )


def list_actors_by_degree(ties: Sequence[Tie]) -> list[Actor]:
    """Return the actors of these ties, those with the most ties first."""
    by_id = {actor.pk: actor for tie in ties for actor in (tie.asker, tie.asked)}
    count = Counter(pk for tie in ties for pk in (tie.asker_id, tie.asked_id))
    return sorted(by_id.values(), key=lambda actor: (-count[actor.pk], actor.contribution.title, actor.pk))


def _build_node(actor: Actor) -> Node:
    return Node(actor.contribution.title, 0 if actor.role in RESEARCH_ROLES else 1)


def _format_headline(people: Sequence[Actor], ties: Sequence[Tie]) -> str:
    cross_sector = sum((tie.asker.role in RESEARCH_ROLES) != (tie.asked.role in RESEARCH_ROLES) for tie in ties)
    text = ngettext("%(count)s tie", "%(count)s ties", len(ties)) % {"count": len(ties)}
    among = ngettext("%(count)s actor", "%(count)s actors", len(people)) % {"count": len(people)}
    across = ngettext(
        "%(count)s between research and the field", "%(count)s between research and the field", cross_sector
    ) % {"count": cross_sector}
    return _("%(ties)s between %(actors)s, of which %(across)s.") % {
        "ties": text,
        "actors": among,
        "across": across,
    }


def _format_method_note(people: Sequence[Actor]) -> str:
    text = _("A tie is shown once both have said that they work together.")
    if len(people) > MAX_DRAWN_ACTORS:
        text += " " + _("The %(limit)s who have most ties are drawn, everybody is in the table.") % {
            "limit": MAX_DRAWN_ACTORS
        }
    return text


def _build_ties_table(territory: Territory, ties: Sequence[Tie]) -> Table:
    rows = [
        (
            tie.asker.contribution.title,
            tie.asked.contribution.title,
            tie.theme.name if tie.theme else _("in general"),
            f"{tie.answered_at:%d/%m/%Y}" if tie.answered_at else "",
        )
        for tie in ties
    ]
    return Table(
        caption=_("Who works with whom, %(place)s") % {"place": territory.name},
        head=(_("Actor"), _("Works with"), _("On what"), _("Since")),
        rows=rows,
        texts=(1, 2, 3),
    )
