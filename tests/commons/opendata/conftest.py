"""An open territory and a situation for import and export tests."""

from pathlib import Path

from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions

DATA = Path(__file__).parent / "data"
SHARED = Path(__file__).resolve().parents[4] / "shared" / "data"


@scenes.scene
def bron() -> Territory:
    situations_actions.load_themes()
    return territories_actions.open_territory(territory=contributions.commune("Bron"))


@scenes.scene
def situation(bron: Territory) -> Situation:
    return contributions.situation(bron)
