"""The sweeps' scene: the demo, and a row in each state that it lacks.

Each part creates its rows, and yields the walks that lead to their pages.
"""

from boucle.foundation.lifecycle import jobs
from tests.sweeps.scene import crisis, demo, downloads, members, neighbours, participation, preparation

MODULES = (demo, crisis, neighbours, participation, preparation, members, downloads)


def build():
    walks = [walk for module in MODULES for part in module.PARTS for walk in part()]
    while jobs.process_outbox():
        pass
    return walks
