"""Helpers that `test_load_shedding.py` shares with other tests."""

import io

from boucle.before.dominos.engine import model, reading
from boucle.before.dominos.engine.model import Model


def town(services: str, dependencies: str) -> Model:
    read = reading.territory(io.BytesIO(services.encode()), io.BytesIO(dependencies.encode()))
    assert read.problems == {"services": [], "dependencies": []}
    return model.compile(read.services, read.dependencies)
