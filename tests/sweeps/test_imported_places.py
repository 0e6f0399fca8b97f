"""Whichever place an imported row names, its report speaks of that place, and never of a namesake far away."""

import pytest

from boucle.commons.opendata.actions import runs
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.models import Territory
from tests import scenes, tiers
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import

DEPARTMENTS = ("29", "50")  # they share names, and many communes of the second have merged
HOME = "29151"
SLICES = 40  # so that CI can run a sample
CHOICES = runs.ImportChoices(default_theme="soins", source="list")


def list_communes():
    return [each for each in data.list_places(countries=["FR"], departments=DEPARTMENTS) if each.level == "commune"]


@scenes.scene
def home():
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=DEPARTMENTS))
    return territories_actions.open_territory(territory=Territory.objects.get(code=HOME))


@pytest.mark.parametrize("part", tiers.sample(range(SLICES), [0]))
def test_a_place_outside_the_territory_is_refused_under_the_name_that_the_file_gave(home, part):
    communes = list_communes()
    inside = next({each.name, *each.other_names} for each in communes if each.code == HOME)
    outside = sorted({name for each in communes for name in (each.name, *each.other_names)} - inside)
    names = [*inside, *outside[part::SLICES]]
    lines = [f"Halle {number};{name}" for number, name in enumerate(names)]
    run = read(home, "\n".join(["Nom;Commune", *lines]), choices=CHOICES)
    run_import(run)
    reported = dict(zip(names, list_row_messages(run), strict=True))
    assert [sentence for name, sentence in reported.items() if name not in inside and name not in sentence] == []
    assert Contribution.objects.count() == len(inside)
