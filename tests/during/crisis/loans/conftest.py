from tests import scenes
from tests.during.crisis.loans.valley import Valley, build


@scenes.scene
def valley() -> Valley:
    return build()
