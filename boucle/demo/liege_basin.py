"""Seed everything in the demo's Liège basin (a group of communes) by calling the other seed modules.

This covers its plan, cascading failures ("dominoes"), lessons, directory, library and exercise. A dominoes simulation
and a consultation are attached to plan sections. Seeding is atomic, and adds only the missing parts.
"""

from collections.abc import Callable
from datetime import timedelta

from django.db import transaction

from boucle.before.dominos.models import Inventory, Schedule
from boucle.before.dominos.runs import actions as runs_actions
from boucle.before.dominos.sections import actions as sections_actions
from boucle.before.plans.models import Plan, Section
from boucle.demo import crisis_room, directory, dominos, lessons, library, plans, research, seed
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.rounds.actions import rounds
from boucle.together.consultations.setup.actions import consultation as setup_consultation

TROOZ = "BE-62122"
MEMBERS = (
    seed.Member("liege@boucle.example", "Coordination Ourthe-Vesdre", "", post=Post.COORDINATOR),
    seed.Member("travaux@boucle.example", "Service des travaux de Trooz", TROOZ),
)
SCHEDULE_SLUG = "20-novembre-2026-tranche-4"  # the run attached to the water section
WATER_SECTION, SHELTERS_SECTION = "Eau potable", "Lieux chauffés"
QUESTION = "Où ouvrir un troisième lieu chauffé ?"
QUESTION_TEXT = (
    "La salle des Fêtes et le club de La Brouck ne suffisent pas. Le budget permet un lieu de plus cet hiver. Le"
    " résultat entre dans la section « Lieux chauffés » du plan."
)
OPTIONS = ("L’école du Pont", "L’église de Prayon", "Le hall des sports de Trooz", "Un bus chauffé, au Thier")
RULE = {"ballot": "dots", "points": 2, "per_item": 2, "allocation": "most-votes", "winners": 1}
OPENED_AGO, ROUND_DURATION = timedelta(days=3), timedelta(days=21)


@transaction.atomic
def seed_all(progress: Callable[[str], object] = lambda message: None) -> Plan:
    """Seed everything in the basin and return its plan. The Belgian communes and the templates must be loaded."""
    trooz = territories_queries.find_by_code(TROOZ)
    if trooz is None:
        raise LookupError(TROOZ)
    existing = plans.find_demo_plan(trooz)
    if existing is not None:
        _seed_lessons_and_actors(existing, progress)
        seed_library(existing, progress)
        crisis_room.seed_exercise(existing, progress)
        return existing
    with clock.freeze(clock.now() - timedelta(days=415)):
        basin = dominos.seed_basin()
        users = _create_accounts(basin, trooz)
    plan = plans.seed_demo(territory=trooz, basin=basin, users=users, report=progress)
    _attach_dominos(plan, dominos.seed_dominos(territory=basin, user=users[0], progress=progress), users[0])
    _seed_consultation(plan, users[0])
    _seed_lessons_and_actors(plan, progress)
    seed_library(plan, progress)
    crisis_room.seed_exercise(plan, progress)
    return plan


def _seed_lessons_and_actors(plan: Plan, progress: Callable[[str], object]) -> None:
    coordinator, referent = (User.objects.get(email=member.email) for member in MEMBERS)
    lessons.seed_lessons(plan=plan, users=(coordinator, referent))
    directory.seed_actors(territory=plan.shared_with.get(), user=coordinator, progress=progress)
    research.seed_research(territory=plan.shared_with.get(), user=coordinator)


def seed_library(plan: Plan, progress: Callable[[str], object]) -> None:
    coordinator = User.objects.get(email=MEMBERS[0].email)
    library.seed_demo(territory=plan.territory, user=coordinator, progress=progress)


def _create_accounts(basin: Territory, trooz: Territory) -> tuple[User, User]:
    coordinator, referent = (seed.create_member(member, basin, {TROOZ: trooz}) for member in MEMBERS)
    return coordinator, referent


def get_section(plan: Plan, title: str) -> Section:
    sections = Section.objects.select_related("contribution", "plan__territory")
    return sections.get(plan=plan, contribution__title=title)


def _attach_dominos(plan: Plan, inventory: Inventory, user: User) -> None:
    schedule = Schedule.objects.select_related("inventory").get(inventory=inventory.pk, slug=SCHEDULE_SLUG)
    sections_actions.attach_run(schedule=schedule, section=get_section(plan, WATER_SECTION), user=user)
    computation = runs_actions.queue_computation(
        schedule=schedule, user=user, draws=runs_actions.DEFAULT_DRAWS, seed=runs_actions.DEFAULT_SEED
    )
    runs_actions.run_computation(computation.pk)


def _seed_consultation(plan: Plan, user: User) -> None:
    with clock.freeze(clock.now() - OPENED_AGO):
        consultation = setup_consultation.create_consultation(
            territory=plan.territory,
            user=user,
            title=QUESTION,
            text=QUESTION_TEXT,
            method=Method.BUDGET,
            access=Access.PUBLIC,
            about=get_section(plan, SHELTERS_SECTION).contribution,
        )
        setup_consultation.update_rule(consultation=consultation, user=user, rule=RULE)
        items = [
            setup_consultation.add_item(consultation=consultation, user=user, type=ItemType.OPTION, text=text)
            for text in OPTIONS
        ]
        planned = rounds.plan_round(
            consultation=consultation, user=user, items=items, closes_at=clock.now() + ROUND_DURATION
        )
        rounds.open_round(round=planned, by=rules.Principal(user=user))
