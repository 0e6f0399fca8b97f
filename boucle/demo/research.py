"""Seed the demo's map of actors and two research sessions: one published, one in progress."""

import uuid
from datetime import timedelta

from django.db import transaction
from django.utils import translation

from boucle.after.library.models import Draft
from boucle.after.library.reports.actions import publish
from boucle.after.library.sessions import actions as sessions_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.actors.models import Actor, Stakeholder
from boucle.foundation.actors.queries import lookups
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from boucle.together.directory.mapping import actions as mapping_actions

WORKS, TEAM, CELL = "Régie des réservoirs du Thier", "Atelier Eaux basses", "Cellule de sécurité du bassin"
WARM, NURSES, STREET = "Les Braises d’Esneux", "Infirmières du Plateau", "Maïté, rue du Pont"
SCHOOL, PROVINCE = "Haute école des Deux Rivières, gestion de crise", "Services du gouverneur"
ACTORS = (  # name, type, then the role before, during and after
    (CELL, "authority", "Tient les plans à jour", "Coordonne les communes", "Conduit le retour d’expérience"),
    (PROVINCE, "state", "Approuve les plans", "Annonce le délestage", "Instruit les aides"),
    (WORKS, "authority", "Mesure l’autonomie des réservoirs", "Ouvre les fontaines", "Contrôle l’eau"),
    (WARM, "association", "Forme ses bénévoles", "Ouvre une salle chauffée", ""),
    (NURSES, "rescue", "Recensent les patients appareillés", "Avancent leur tournée", ""),
    (STREET, "resident", "Tient la liste de sa rue", "Frappe aux portes", "Témoigne"),
    (TEAM, "researcher", "", "", "Enquête auprès des habitants"),
    (SCHOOL, "school", "Monte l’exercice annuel", "", ""),
    ("Pharmacie du Vieux Gué", "company", "", "Garde l’insuline au froid", ""),
)
RELATIONS = ((PROVINCE, "alerts", CELL), (CELL, "directs", WORKS), (CELL, "alerts", NURSES), (WORKS, "informs", TEAM))
SPEAKERS = (  # only those with a profile agreed to be named
    ("Perrine Halloy", "hydrologue", TEAM),
    ("Maëlle Dartois", "fontainière", WORKS),
    ("Solène Brixhe", "aide à domicile", ""),
)
PUBLISHED = (  # type, note, index of the speaker
    ("lead", "Comparer les retours d’expérience de trois hivers avant de réécrire le plan.", 0),
    ("lead", "La tournée de Solène Brixhe montre qui n’a pas lu l’avis de coupure.", 2),
    ("fieldwork", "La régie peut accueillir un doctorant les soirs de délestage.", 1),
    ("reference", "*Relire un hiver*, guide, 2025 : https://guides.example.org/relire", 0),
)
IN_PROGRESS = (
    ("lead", "Quelles données faut-il garder sur papier quand le réseau tombe ?", 0),
    ("fieldwork", "Dix ans de relevés manuscrits attendent d’être étudiés à Prayon.", 1),
    ("reference", "Modèle de carnet de relevés : https://modeles.example.org/carnet", 1),
)


@transaction.atomic
def seed_research(*, territory: Territory, user: User) -> None:
    """Seed once, after the directory. `user` must coordinate the territory."""
    if Stakeholder.objects.filter(territory=territory).exists():
        return
    profiles = {str(actor): actor for actor in lookups.list_public_actors()}
    mapped = {}
    for name, role, before, during, after in ACTORS:
        mapped[name] = mapping_actions.save_stakeholder(
            territory=territory,
            user=user,
            name=name,
            role=role,
            before=before,
            during=during,
            after=after,
            is_person=name == STREET,
            profile=profiles.get(name),
        )
    for source, relation, target in RELATIONS:
        mapping_actions.add_relation(source=mapped[source], target=mapped[target], relation=relation, user=user)
    with translation.override("fr"), clock.freeze(clock.now() - timedelta(days=4)):
        publish.publish_draft(
            draft=_seed_session(territory, user, "Apprendre d’un hiver de coupures", PUBLISHED, profiles), user=user
        )
    _seed_session(territory, user, "Les données utiles en crise", IN_PROGRESS, profiles)


def _seed_session(
    territory: Territory, user: User, title: str, notes: tuple[tuple[str, str, int], ...], profiles: dict[str, Actor]
) -> Draft:
    draft = sessions_actions.create_session(
        territory=territory,
        user=user,
        key=uuid.uuid4(),
        title=title,
        day=clock.today(),
        introduction="Que sait la recherche, et que voit-on sur le terrain ?",
        organiser=profiles.get(SCHOOL),
    )
    keys = [uuid.uuid4() for _speaker in SPEAKERS]
    for key, (name, role, profile) in zip(keys, SPEAKERS, strict=True):
        sessions_actions.save_speaker(
            draft=draft, user=user, key=key, name=name, role=role, agreed=bool(profile), profile=profiles.get(profile)
        )
    for variety, note, speaker in notes:
        sessions_actions.save_note(
            draft=draft, user=user, key=uuid.uuid4(), variety=variety, note=note, by=keys[speaker].hex
        )
    return draft
