"""The local server that hosts these tests' sources; nothing else is contacted."""

from collections.abc import Iterator

import pytest

from boucle.during.watch.sources import fetchers
from tests.factories import web
from tests.factories.web import Web


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[Web]:
    with web.serve() as made:
        monkeypatch.setattr(fetchers, "is_allowed_address", made.allows)
        yield made
