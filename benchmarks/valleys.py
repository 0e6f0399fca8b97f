"""Synthetic networks of any size for the domino benchmarks: feeders in tranches, and the services that depend on
them."""

import numpy as np

from boucle.before.dominos.engine.model import ALL, ANY, GATES, Column, Dependencies, Services
from boucle.before.dominos.engine.schedule import Cut, outages
from boucle.before.dominos.engine.timeline import Outages

SEED = 20260101
HORIZON = 48 * 60  # minutes
TRANCHES, WINDOW = 8, 180
PLACES = 300
AUTONOMIES = np.array([0, 0, 30, 60, 120, 240, 480, 1440], np.int32)


def generate_network(count: int) -> tuple[Services, Dependencies, Outages]:
    """One feeder per hundred services, three dependencies per service, and the 8 tranches cut in turn for two days."""
    rng = np.random.default_rng(SEED)
    feeders = max(TRANCHES, count // 100)
    services = _generate_services(count, feeders, rng)
    dependencies = _generate_dependencies(count, feeders, rng)
    cuts = [Cut(f"t{at % TRANCHES}", start, start + WINDOW) for at, start in enumerate(range(0, HORIZON, WINDOW))]
    return services, dependencies, outages(services, cuts)


def _generate_services(count: int, feeders: int, rng: np.random.Generator) -> Services:
    rows = np.arange(count)
    ids = [f"s{row}" for row in range(count)]
    empty = Column([""], np.zeros(count, np.int32))
    tranche = np.where(rows < feeders, rows % TRANCHES + 1, 0).astype(np.int32)
    return Services(
        ids=ids,
        names=ids,
        people=rng.integers(0, 500, count),
        restart=rng.choice(np.array([0, 15, 60], np.int32), count),
        is_vital=rows % 10 == 0,
        kind=empty,
        network=empty,
        place=Column([str(place) for place in range(PLACES)], (rows % PLACES).astype(np.int32)),
        vulnerability=empty,
        tranche=Column(["", *(f"t{at}" for at in range(TRANCHES))], tranche),
    )


def _generate_dependencies(count: int, feeders: int, rng: np.random.Generator) -> Dependencies:
    """Half point to a feeder, the rest to any earlier service; 30% have an ALL gate, the rest ANY."""
    edges = 3 * count
    service = rng.integers(feeders, count, edges)
    supplier = np.where(
        rng.random(edges) < 0.5,
        rng.integers(0, feeders, edges),
        (rng.random(edges) * service).astype(np.int64),
    )
    likely = rng.choice(AUTONOMIES, edges)
    return Dependencies(
        service=service.astype(np.int32),
        supplier=supplier.astype(np.int32),
        gate=np.where(rng.random(edges) < 0.3, GATES.index(ALL), GATES.index(ANY)).astype(np.int8),
        need=np.ones(edges, np.int32),
        group=np.full(edges, -1, np.int32),
        low=likely // 2,
        likely=likely,
        high=likely * 2,
        failure=np.full(edges, 0.05),
        refill=np.zeros(edges, np.int32),
    )
