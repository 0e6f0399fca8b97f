from tests import scenes
from tests.during.crisis.neighbour_sites.valley import Valley, build


@scenes.scene
def valley() -> Valley:
    return build()
