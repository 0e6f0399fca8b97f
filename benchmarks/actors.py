"""Benchmark actor suggestions among 10,000 and 100,000 actors of one département.

python -m benchmarks.actors [smaller] [larger]

Each profile has four themes and three texts drawn from few subjects, so nearly every profile is a candidate.
The baseline is the two scoring statements alone, run by the driver on the same rows. A suggestion also finds nearby
territories, compares 300 candidates exactly, excludes those already contacted and builds its reasons. That
cost is fixed, so the ratio is checked at the larger size.
"""

import random
import statistics
import sys
from collections.abc import Callable
from itertools import islice
from typing import Any

from benchmarks import figures, ground

MAX_MS = 200  # at the smaller size
MAX_RATIO = 1.5
MAX_GROWTH = 1.5  # relative to the growth in rows
SAMPLE_SIZE = 12
SEED, DEPARTMENT = 20260119, "69"
BATCH_SIZE = 2000
SIDES = ("knows", "knows", "seeks", "offers")
SUBJECTS = (
    "retours d’expérience, RETEX, PCS, inondations, canicule, télétravail, données ouvertes, cybersécurité, "
    "terrain d’étude, groupe électrogène, exercices, hydrologie urbaine, sociologie des organisations, eau potable, "
    "personnes âgées isolées, logistique alimentaire, hébergement, radio amateur, formation des élus, bénévoles, "
    "cartographie, assurance, soutien psychologique, réseaux sociaux, alerte des habitants, tiers-lieux, écoles, "
    "risques industriels, déchets, transport scolaire, agriculture, patrimoine, handicap, traduction, droit, "
    "finances, drones, capteurs, archives, concertation"
).split(", ")


def main() -> None:
    smaller, larger = (int(argument) for argument in sys.argv[1:3]) if len(sys.argv) > 2 else (10_000, 100_000)
    ground.setup_database("actors", fresh=True)
    _seed_actors(smaller)
    first, baseline = measure(smaller)
    figures.report(f"suggestions among {smaller:,} profiles", first, "ms", baseline=baseline, at_most=MAX_MS)
    _seed_actors(larger)
    last, baseline = measure(larger)
    figures.report(f"among {larger:,}", last, "ms", baseline=baseline, at_most=MAX_RATIO, relative=True)
    figures.report("growth between the two", last / first, "×", at_most=MAX_GROWTH * larger / smaller)


def measure(number: int) -> tuple[float, float]:
    """Return the median milliseconds of a suggestion and of the baseline."""
    from boucle.foundation.actors.models import Actor
    from boucle.foundation.actors.queries import suggestions

    chosen = random.Random(1).sample(range(number), SAMPLE_SIZE)
    ids = list(Actor.objects.order_by("pk").values_list("pk", flat=True))
    actors = [Actor.objects.select_related("contribution__territory").get(pk=ids[index]) for index in chosen]
    assert all(suggestions.list_suggestions(item) for item in actors), "somebody has nobody to meet"
    statements = [_capture_statements(lambda item=item: suggestions.list_suggestions(item)) for item in actors]
    ours = [figures.time_call(lambda item=item: suggestions.list_suggestions(item))[0] for item in actors]
    baseline = [figures.time_call(lambda item=item: _execute_statements(item))[0] for item in statements]
    return 1000 * statistics.median(ours), 1000 * statistics.median(baseline)


def _capture_statements(call: Callable[[], object]) -> list[tuple[str, list[Any]]]:
    """Return the statements that sum the scores."""
    from django.db import connection

    found: list[tuple[str, list[Any]]] = []

    def capture(execute: Callable[..., Any], sql: str, params: Any, many: bool, context: Any) -> Any:
        if "SUM(" in sql:
            found.append((sql, list(params or [])))
        return execute(sql, params, many, context)

    with connection.execute_wrapper(capture):
        call()
    return found


def _execute_statements(statements: list[tuple[str, list[Any]]]) -> None:
    from django.db import connection

    with connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(*statement)
            cursor.fetchall()


def _seed_actors(number: int) -> None:
    """Bulk-insert published actors, distributed like the département's population."""
    from django.db import connection, transaction

    from boucle.foundation.actors import engine as actors_engine
    from boucle.foundation.actors.models import Actor, Keyword, Subject
    from boucle.foundation.lifecycle.models import Contribution
    from boucle.foundation.situations import actions as situations_actions
    from boucle.foundation.situations.models import Theme
    from boucle.foundation.territories import actions, data
    from boucle.foundation.territories.models import Territory

    if not Territory.objects.exists():
        actions.load_territories(places=data.list_places(countries=["FR"], departments=[DEPARTMENT]))
        situations_actions.load_themes()
    missing = number - Actor.objects.count()
    if missing < 0 or not Keyword.objects.exists():
        Contribution.objects.all().delete()
        missing = number
    rng = random.Random(SEED + missing)
    themes = list(Theme.objects.order_by("slug").values_list("pk", flat=True))
    communes = list(Territory.objects.filter(level="commune", code__startswith=DEPARTMENT).order_by("code"))
    rows = _build_contributions(rng, communes, missing)
    with transaction.atomic():
        while batch := list(islice(rows, BATCH_SIZE)):
            created = Contribution.objects.bulk_create(batch)
            roles = ["researcher", "practitioner", "association", "authority"]
            actors = Actor.objects.bulk_create(
                Actor(
                    contribution=row,
                    role=rng.choice(roles),
                    **{side: ", ".join(rng.sample(SUBJECTS, 3)) for side in SIDES[1:]},
                )
                for row in created
            )
            Keyword.objects.bulk_create(
                Keyword(actor_id=actor.pk, side=side, key=key)
                for actor in actors
                for side in SIDES[1:]
                for key in actors_engine.extract_keywords(getattr(actor, side))
            )
            Subject.objects.bulk_create(
                Subject(actor_id=row.pk, theme_id=theme, side=side)
                for row in created
                for side, theme in set(zip(SIDES, rng.choices(themes, k=len(SIDES)), strict=True))
            )
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


def _build_contributions(rng: random.Random, communes: list[Any], number: int) -> Any:
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.enums import State
    from boucle.foundation.lifecycle.models import Contribution

    weights = [commune.population or 100 for commune in communes]
    now = clock.now()
    for commune in rng.choices(communes, weights, k=number):
        yield Contribution(
            reference="".join(rng.choices("0123456789ABCDEFGHJKMNPQRSTVWXYZ", k=8)),
            kind="actor",
            territory_id=commune.pk,
            state=State.PUBLISHED,
            title=f"{rng.choice(ground.ORGANISATIONS)} {rng.randrange(number)}",
            text=rng.choice(ground.PHRASES),
            created_at=now,
            published_at=now,
            verified_at=now,
            review_on=now.date(),
        )


if __name__ == "__main__":
    figures.run(main)
