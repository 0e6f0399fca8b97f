"""Demo data for tests: its communes and themes, through the loaders, then some of its fiches."""

from datetime import timedelta
from functools import cache

from boucle.before.plans.models import Plan
from boucle.commons.moderation.actions import close
from boucle.demo import dominos, liege_basin, seed, villeurbanne
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, rules
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory

ENOUGH = 40  # fiches for every state and every root theme
FLOOD = "Crue du Rhône"
FLOOD_FICHES = ("Repas chauds au gymnase", "Pompe à prêter")


@cache
def places() -> list[Place]:
    """Nine communes with whatever they lie in; reading the list of France takes a second."""
    near = data.list_places(countries=["FR"], departments=["69"])
    return [each for each in near if each.level != "commune" or each.code in seed.COMMUNES]


@cache
def belgian_places() -> list[Place]:
    """The six communes of the Belgian demo, with their ancestors."""
    found = data.list_places(countries=["BE"])
    return [each for each in found if each.level != "commune" or each.code in dominos.COMMUNES]


def load_belgian_reference_data() -> None:
    territories_actions.load_territories(places=belgian_places())
    situations_actions.load_themes()
    situations_actions.load_templates()


def seed_plan_demo() -> Plan:
    load_belgian_reference_data()
    return liege_basin.seed_all()


def get_demo_plan() -> Plan:
    """Return the plan of a seeded demo; see the fixtures `demo` and `own_demo`."""
    return Plan.objects.get(territory__code=liege_basin.TROOZ)


def load_reference_data() -> None:
    territories_actions.load_territories(places=places())
    situations_actions.load_themes()
    situations_actions.load_templates()


def seed_fiches(limit: int | None = ENOUGH) -> Situation:
    load_reference_data()
    return seed.seed_fiches(limit=limit)


def seed_full_demo() -> None:
    """Seed what `boucle demo` does, with fewer fiches, plus a closed situation.

    Tests share one copy: see the fixtures `demo` and `own_demo`.
    """
    load_reference_data()
    load_belgian_reference_data()
    seed.seed_fiches(limit=ENOUGH)
    seed.seed_participation()
    villeurbanne.seed_cycle()
    liege_basin.seed_all()
    seed_flood()
    while jobs.process_outbox():
        pass


def seed_flood() -> Situation:
    """Closed for a week, with a fiche that was published and one that nobody had decided about."""
    coordinator = User.objects.get(email=seed.MEMBERS[0].email)
    basin = Territory.objects.get(name=seed.BASIN_NAME)
    commune = Territory.objects.get(code=seed.COMMUNES[0])
    with clock.freeze(clock.now() - timedelta(days=20)):
        situation = situations_actions.activate(
            territory=basin, by=coordinator, name=FLOOD, themes=situations_queries.list_root_themes()
        )
        for title in FLOOD_FICHES:
            made = lifecycle_actions.propose(
                kind="initiative",
                territory=commune,
                situation=situation,
                content={
                    "title": title,
                    "text": "Tous les jours, de 9 h à 18 h.",
                    "theme": "repas-chauds",
                    "language": "fr",
                }
                | {"territory": commune.code, "address": "", "lat": None, "lon": None, "language": "fr"},
                contact=lifecycle_actions.ContactDetails(email="crue@boucle.example"),
                by=rules.ANONYMOUS,
            )
            if title == FLOOD_FICHES[0]:
                lifecycle_actions.publish(contribution=made.contribution, by=rules.Principal(user=coordinator))
    with clock.freeze(clock.now() - timedelta(days=7)):
        closed = close.close_situation(situation=situation, by=coordinator)
        while close.process_closing(situation=closed):
            pass
    return closed
