from collections.abc import Iterator
from typing import Any

import pytest

from boucle.during.mutual_aid import events


@pytest.fixture
def alarms() -> Iterator[list[str]]:
    """The summaries sent with `danger_reported`."""
    summaries: list[str] = []

    def receive(summary: str, **kwargs: Any) -> None:
        summaries.append(summary)

    events.danger_reported.connect(receive)
    yield summaries
    events.danger_reported.disconnect(receive)
