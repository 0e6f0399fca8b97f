"""The local server that hosts these tests' sources; nothing else is contacted."""

from collections.abc import Iterator
from datetime import datetime

import pytest

from boucle.during.crisis.sources import fetchers, presets
from boucle.foundation.core import clock
from tests.factories import official, web
from tests.factories.web import Web


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[Web]:
    with web.serve() as made:
        monkeypatch.setattr(fetchers, "is_allowed_address", made.allows)
        paths = {
            "METEOALARM_URL": "/feeds/meteoalarm-legacy-atom",
            "BE_ALERT_URL": "/CapGateway/feed?outdated=false",
            "VIGICRUES_URL": official.Vigicrues.PATH,
            "HUBEAU_URL": official.HubEau.PATH,
            "VIGILANCE_URL": official.Vigilance.PATH,
            "RTE_URL": "",
        }
        for name, path in paths.items():
            monkeypatch.setattr(presets, name, made.address(path))
        monkeypatch.setattr(
            presets, "KIWIS_URLS", {name: made.address(f"/{name}/KiWIS") for name in presets.KIWIS_URLS}
        )
        yield made


@pytest.fixture
def morning() -> Iterator[datetime]:
    now = datetime(2027, 1, 12, 9, 15, tzinfo=official.PARIS)
    with clock.freeze(now):
        yield now
