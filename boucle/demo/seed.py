"""Seed the demo's Lyon basin (a group of communes) during a fictional winter of rotating power cuts.

This covers its accounts and its fiches (the pages of help initiatives), then its consultations and workshops. The data
is created through the ordinary actions with the clock set back, so it has a realistic history.
"""

import csv
import json
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from django.db import transaction
from shapely import geometry

from boucle.demo import consultations, mutual_aid, notebook, workshops
from boucle.demo.consultations import context as consultations_context
from boucle.demo.consultations import living_lab
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Origin, Reason
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import queries
from boucle.foundation.situations.models import Situation, Template, Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

DATA_DIR = Path(__file__).parent / "data"
BASIN_NAME = "Bassin lyonnais"
PASSWORD = "boucle-demo"  # the demo's accounts are public
COMMUNES = ("69266", "69123", "69029", "69256", "69149", "69259", "69034", "69199", "69275")
DAYS = 11
CYCLE_LENGTH = 18
PENDING_STEPS = {3, 7, 17}  # within each cycle, the fiches at these positions stay proposed, returned or revised
ALL_RIGHTS = frozenset(Right)


@dataclass(frozen=True)
class Member:
    email: str
    name: str
    place: str  # a commune code, or "" for the basin
    theme: str = ""
    post: Post = Post.REFERENT
    rights: frozenset[Right] = ALL_RIGHTS


MEMBERS = (
    Member("coordination@boucle.example", "Coordination du bassin", "", post=Post.COORDINATOR),
    Member("villeurbanne@boucle.example", "Référente de Villeurbanne", "69266"),
    Member("sante@boucle.example", "Référent santé du bassin", "", "soins"),
    Member("energie@boucle.example", "Référente énergie du bassin", "", "recharge"),
)


@dataclass
class SeedContext:
    basin: Territory
    situation: Situation
    coordinator: User
    shapes: dict[str, Any]
    places: dict[str, Territory]
    rng: random.Random


def is_seeded() -> bool:
    return Territory.objects.open().filter(name=BASIN_NAME).exists()


@transaction.atomic
def seed_fiches(progress: Callable[[str], object] = lambda message: None, *, limit: int | None = None) -> Situation:
    """Seed the basin and its fiches, unless they exist. Communes, themes and situation templates must be loaded.

    With `limit`, seed only that many fiches, spread over all themes.
    """
    if is_seeded():
        return Situation.objects.filter(territory__name=BASIN_NAME).earliest("pk")
    start = clock.now() - timedelta(days=DAYS)
    with clock.freeze(start - timedelta(hours=3)):
        context = _seed_basin()
    rows = sample_evenly(list(iter_fiche_rows()), limit)
    for number, row in enumerate(rows):
        if number % 30 == 0:
            progress(f"{number} / {len(rows)}")
        _seed_fiche(context, number, row, _pick_submission_time(context.rng, start, number))
    return context.situation


def seed_participation(progress: Callable[[str], object] = lambda message: None) -> None:
    """Seed the consultations, notebooks, mutual aid and workshops, skipping those that already exist."""
    situation = Situation.objects.filter(territory__name=BASIN_NAME).earliest("pk")
    coordinator, second = (User.objects.get(email=email) for email in (MEMBERS[0].email, MEMBERS[2].email))
    consultations.seed_demo(
        territory=situation.territory, situation=situation, users=(coordinator, second), progress=progress
    )
    notebook.seed_notebooks(territory=situation.territory, user=coordinator)
    mutual_aid.seed_mutual_aid(territory=situation.territory, user=coordinator, progress=progress)
    workshops.seed_workshops(territory=situation.territory, situation=situation, user=coordinator, log=progress)
    living_lab.seed(consultations_context.SeedContext(situation.territory, None, coordinator, second))


def sample_evenly(rows: list[dict[str, str]], limit: int | None) -> list[dict[str, str]]:
    count = len(rows) if limit is None else min(limit, len(rows))
    return [rows[number * len(rows) // count] for number in range(count)]


def iter_fiche_rows() -> Iterator[dict[str, str]]:
    with (DATA_DIR / "fiches.csv").open(encoding="utf-8", newline="") as file:
        yield from csv.DictReader(file, delimiter=";")


def _seed_basin() -> SeedContext:
    communes = {territory.code: territory for territory in Territory.objects.filter(code__in=COMMUNES)}
    basin = territories_actions.save_basin(name=BASIN_NAME, communes=list(communes.values()))
    territories_actions.open_territory(territory=basin)
    features = json.loads((DATA_DIR / "outlines.geojson").read_text(encoding="utf-8"))["features"]
    territories_actions.import_outlines(features=features)
    users = {member.email: create_member(member, basin, communes) for member in MEMBERS}
    coordinator = users[MEMBERS[0].email]
    situation = situations_actions.activate(
        territory=basin,
        by=coordinator,
        template=Template.objects.get(slug="coupures-electricite"),
        name="Coupures d’électricité tournantes",
        themes=queries.list_root_themes(),
    )
    shapes = {feature["properties"]["code_insee"]: geometry.shape(feature["geometry"]) for feature in features}
    return SeedContext(basin, situation, coordinator, shapes, communes, random.Random(2027))


def create_member(member: Member, basin: Territory, communes: dict[str, Territory]) -> User:
    user = accounts_actions.create_member(email=member.email, name=member.name, password=PASSWORD)
    theme = Theme.objects.get(slug=member.theme) if member.theme else None
    place = communes[member.place] if member.place else basin
    offer = accounts_rules.ScopeOffer(territory=place, theme=theme, post=member.post, rights=member.rights)
    accounts_actions.grant_scope(user=user, offer=offer)
    return user


def _pick_submission_time(rng: random.Random, start: datetime, number: int) -> datetime:
    """Pick when a fiche is submitted.

    Fiches left unmoderated are recent, except the first few, which must look overdue.
    """
    if number % CYCLE_LENGTH in PENDING_STEPS and number > CYCLE_LENGTH:
        return clock.now() - timedelta(hours=rng.uniform(0.5, 40))
    days = min(DAYS - 0.2, rng.triangular(0, DAYS, DAYS * 0.45))
    return start + timedelta(days=days, minutes=rng.randrange(60))


def _seed_fiche(context: SeedContext, number: int, row: dict[str, str], at: datetime) -> None:
    code = COMMUNES[min(context.rng.randrange(14), context.rng.randrange(14)) % len(COMMUNES)]
    with clock.freeze(at):
        proposed = lifecycle_actions.propose(
            kind="initiative",
            territory=context.places[code],
            situation=context.situation,
            content=_build_fiche_content(context, row, code),
            contact=lifecycle_actions.ContactDetails(name="Personne inventée", email=f"fiche-{number}@boucle.example"),
            by=rules.ANONYMOUS,
            origin=Origin.FORM,
            source=row["organisation"],
        )
    with clock.freeze(min(clock.now(), at + timedelta(hours=min(30, context.rng.expovariate(1 / 5))))):
        _seed_decision(context, number, proposed)


def _build_fiche_content(context: SeedContext, row: dict[str, str], code: str) -> dict[str, Any]:
    lat, lon = _pick_point_in(context.rng, context.shapes[code])
    is_call = row["theme"] in {"benevolat", "main-oeuvre"}
    return {
        "title": row["title"],
        "text": row["text"],
        "theme": row["theme"],
        "territory": code,
        "address": f"{row['address']}, {context.places[code].name}" if row["address"] else "",
        "lat": lat if row["address"] else None,
        "lon": lon if row["address"] else None,
        "language": "fr",
        "organisation": row["organisation"],
        "hours": row["hours"],
        "side": "give" if is_call else "need",
        "variety": "initiative" if row["organisation"] else "resource",
        "audiences": _list_audiences(row["theme"]),
        # Arcep reserves 04 65 71 for fiction, so nobody is called by mistake.
        "public_phone": f"04 65 71 {context.rng.randrange(100):02d} {context.rng.randrange(100):02d}",
    }


def _list_audiences(theme: str) -> list[str]:
    by_theme = {"enfants": ["families"], "bebes": ["families"], "garde-enfants": ["families"], "parents": ["families"]}
    by_theme |= {"transport-adapte": ["disabled"], "aidants-dependance": ["carers"], "visites-appels": ["elderly"]}
    return by_theme.get(theme, [])


def _pick_point_in(rng: random.Random, shape: Any) -> tuple[float, float]:
    west, south, east, north = shape.bounds
    while True:
        lat, lon = rng.uniform(south, north), rng.uniform(west, east)
        if shape.contains(geometry.Point(lon, lat)):
            return round(lat, 6), round(lon, 6)


def _seed_decision(context: SeedContext, number: int, proposed: lifecycle_actions.ProposalResult) -> None:
    contribution, by = proposed.contribution, rules.Principal(user=context.coordinator)
    author = rules.Principal(secret=proposed.secret)
    step = number % CYCLE_LENGTH
    if step == 3:
        return
    if step == 7:
        lifecycle_actions.return_to_author(
            contribution=contribution, by=by, question="Un fauteuil roulant peut-il entrer ?"
        )
    elif step == 11:
        reason = list(Reason)[number // 18 % len(Reason)]
        lifecycle_actions.reject(
            contribution=contribution, by=by, reason=reason, note="Écrivez-nous si nous nous trompons."
        )
    elif step == 13 and number % 36 == 13:
        lifecycle_actions.withdraw(contribution=contribution, by=author)
    else:
        _seed_publication(contribution, by, author, step)


def _seed_publication(contribution: Contribution, by: rules.Principal, author: rules.Principal, step: int) -> None:
    contribution = lifecycle_actions.publish(contribution=contribution, by=by, note="Vérifiée au téléphone.")
    if step == 15:
        lifecycle_actions.archive(contribution=contribution, by=by, reason=Reason.OUTDATED, note="Le lieu a fermé.")
    elif step == 17:
        text = contribution.text + "\n\nOuvert seulement les soirs de coupure."
        lifecycle_actions.revise(contribution=contribution, content={"text": text}, by=author)
