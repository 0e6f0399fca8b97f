"""One crawl serves every sweep of a run, whichever process asks for it first."""

import pickle

import pytest

from tests import databases, gateways
from tests.sweeps import scene
from tests.sweeps.crawl import Crawl


@pytest.fixture
def crawl(request, demo, db, tmp_path_factory, settings):
    folder = tmp_path_factory.getbasetemp()
    is_worker = hasattr(request.config, "workerinput")
    saved = (folder.parent if is_worker else folder) / "crawl.pickle"
    with databases.locked(f"crawl-{saved.parent.name}"):
        if not saved.exists():
            saved.touch()  # a crawl that fails is not run again for each test
            with gateways.serve() as gateway:  # pages offer more once the site can send SMS and make calls
                settings.BOUCLE = settings.BOUCLE | gateway.settings | {"VOICE_BACKEND": "mailbox"}
                saved.write_bytes(pickle.dumps(Crawl().run(scene.build())))
    assert saved.stat().st_size, "The crawl failed: see the first error."
    return pickle.loads(saved.read_bytes())
