"""Load a map of actors, and find its gaps."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.town.models import Role
from boucle.foundation.actors.enums import RelationType, RequestStatus
from boucle.foundation.actors.enums import Role as ActorRole
from boucle.foundation.actors.models import Relation, Stakeholder, Tie
from boucle.foundation.core import text
from boucle.foundation.figures.engine.arcs import ArcDiagram, Node
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.territories.models import Territory
from boucle.together.directory.mapping import contacts
from boucle.together.directory.queries import MAX_DRAWN_ACTORS

PHASES = {
    "before": gettext_lazy("Before the crisis"),
    "during": gettext_lazy("During the crisis"),
    "after": gettext_lazy("After the crisis"),
}
ALWAYS_EXPECTED = (
    ActorRole.LOCAL_AUTHORITY,
    ActorRole.STATE,
    ActorRole.ASSOCIATION,
    ActorRole.COMPANY,
    ActorRole.RESIDENT,
)
EXPECTED_ROLES = {
    "before": (*ALWAYS_EXPECTED, ActorRole.RESCUE, ActorRole.SCHOOL),
    "during": (*ALWAYS_EXPECTED, ActorRole.RESCUE),
    "after": (*ALWAYS_EXPECTED, ActorRole.RESEARCHER),
}


@dataclass(frozen=True)
class ActorMap:
    territory: Territory
    actors: list[Stakeholder]
    relations: list[Relation]  # those without a pk are ties confirmed in the directory
    unmapped: list[Role]  # the town's contacts that have no role on the map yet

    @property
    def rows(self) -> list[tuple[Stakeholder, int | None]]:
        """Each actor, then an unsaved one for each unmapped contact, with that contact's id."""
        unsaved = [
            (Stakeholder(name=contacts.format_name(each), phone=each.public_phone), each.pk) for each in self.unmapped
        ]
        return [*((actor, None) for actor in self.actors), *unsaved]


@dataclass(frozen=True)
class Gap:
    title: str
    detail: str
    url: str  # where to fill it


def select_stakeholders(territory: Territory) -> QuerySet[Stakeholder]:
    return Stakeholder.objects.filter(territory=territory).select_related("profile__contribution")


def load_map(territory: Territory) -> ActorMap:
    actors = sorted(select_stakeholders(territory), key=lambda actor: text.fold(actor.name))
    relations = list(Relation.objects.filter(source__territory=territory).select_related("source", "target"))
    listed = {actor.profile_id: actor for actor in actors if actor.is_listed}
    known = {frozenset((each.source, each.target)) for each in relations if each.type == RelationType.WORKS_WITH}
    for tie in Tie.objects.filter(answer=RequestStatus.ACCEPTED, asker__in=listed, asked__in=listed):
        source = listed[tie.asker_id]
        target = listed[tie.asked_id]
        if frozenset((source, target)) not in known:
            relations.append(Relation(source=source, target=target, type=RelationType.WORKS_WITH))
    people = list(contacts.select_contacts(territory))
    phones = {each.actor_id: each.public_phone for each in people}
    for actor in actors:
        actor.phone = " / ".join(dict.fromkeys(filter(None, (phones.get(actor.pk), actor.phone))))  # in memory only
    names = {text.fold(actor.name) for actor in actors}
    unmapped = [each for each in people if not each.actor_id and text.fold(contacts.format_name(each)) not in names]
    return ActorMap(territory, actors, sorted(relations, key=lambda each: text.fold(str(each))), unmapped)


def list_coverage(found: ActorMap) -> list[tuple[str, list[tuple[int, bool]]]]:
    """Return each type of actor with, for each phase, how many have a role and whether one is expected."""
    counts = Counter((actor.role, phase) for actor in found.actors for phase in PHASES if getattr(actor, phase))
    return [
        (capfirst(str(role.label)), [(counts[role, phase], role in EXPECTED_ROLES[phase]) for phase in PHASES])
        for role in ActorRole
    ]


def list_gaps(found: ActorMap) -> list[Gap]:
    slug = found.territory.slug
    links = reverse("directory:map_links", args=[slug])
    gaps = list(_iter_phase_gaps(found))
    for rank, group in enumerate(_list_groups(found)):
        if rank or len(group) == 1:
            detail = _("No link with the rest of the map") if group[1:] else _("No link with another actor")
            gaps.append(Gap(", ".join(actor.name for actor in group), detail, f"{links}?source={group[0].pk}"))
    return gaps + [
        Gap(actor.name, _("No role in any phase"), reverse("directory:map_actor", args=[slug, actor.pk]))
        for actor in found.actors
        if not any(getattr(actor, phase) for phase in PHASES)
    ]


def _iter_phase_gaps(found: ActorMap) -> Iterator[Gap]:
    url = reverse("directory:map_add", args=[found.territory.slug])
    for phase, label in PHASES.items():
        present = {actor.role for actor in found.actors if getattr(actor, phase)}
        if missing := [role for role in EXPECTED_ROLES[phase] if role not in present]:
            detail = _("No actor of type: %(types)s") % {"types": " · ".join(str(role.label) for role in missing)}
            yield Gap(str(label), detail if present else _("Nobody has a role"), f"{url}?role={missing[0]}")


def _list_groups(found: ActorMap) -> list[list[Stakeholder]]:
    """Return the connected components, largest first."""
    group_of = {actor.pk: [actor] for actor in found.actors}
    for relation in found.relations:
        small, large = sorted((group_of[relation.source_id], group_of[relation.target_id]), key=len)
        if small is not large:
            large += small
            group_of |= {actor.pk: large for actor in small}
    return sorted({group[0].pk: group for group in group_of.values()}.values(), key=len, reverse=True)


def build_figure(found: ActorMap) -> Figure | None:
    if not found.relations:
        return None
    pairs = sorted(
        {(min(each.source_id, each.target_id), max(each.source_id, each.target_id)) for each in found.relations}
    )
    degree = Counter(pk for pair in pairs for pk in pair)
    ranked = sorted(found.actors, key=lambda actor: -degree[actor.pk])
    drawn = ranked[:MAX_DRAWN_ACTORS]
    rank = {actor.pk: index for index, actor in enumerate(drawn)}
    limit = _("The %(limit)s who have most ties are drawn, everybody is in the table.") % {"limit": MAX_DRAWN_ACTORS}
    return Figure(
        key="liens",
        headline=_("Most connected: %(name)s") % {"name": drawn[0].name},
        reading=limit if len(drawn) < len(ranked) else "",
        title=_("Map of actors"),
        description=_("Each actor has a line; an arc joins two who are linked."),
        picture=ArcDiagram(
            [Node(actor.name, 0 if degree[actor.pk] else 1) for actor in drawn],
            [(rank[one], rank[other]) for one, other in pairs if one in rank and other in rank],
            [_("linked actor"), _("isolated actor")],
        ),
        table=Table(
            caption=_("Map of actors"),
            head=(_("Actor"), _("Linked actors")),
            rows=[(actor.name, str(degree[actor.pk])) for actor in ranked],
        ),
    )
