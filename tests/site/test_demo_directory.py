"""The demo's directories: invented actors, two who have met and two who should."""

import pytest

from boucle.after.library.models import Draft
from boucle.demo import liege_basin
from boucle.demo.villeurbanne import context
from boucle.foundation.actors.models import Actor, Meeting
from boucle.foundation.actors.queries import suggestions
from boucle.together.directory.mapping import queries

pytestmark = pytest.mark.usefixtures("demo", "db")


def test_each_territory_has_a_meeting_and_research_sessions_both_live_and_published() -> None:
    assert list(Meeting.objects.values_list("answer", "words")) == [("accepted", "")] * 2
    assert not Actor.objects.filter(is_person=True, is_shared=True).exists()
    for territory in (context.get_town(), liege_basin.find_basin()):
        assert set(Draft.objects.filter(territory=territory).values_list("stage", flat=True)) == {"checking", "done"}


def test_the_belgian_directory_has_a_suggestion_and_gaps() -> None:
    team = Actor.objects.get(contribution__title="Atelier Eaux basses")
    found = [each.actor.contribution.title for each in suggestions.list_suggestions(team)]
    assert found[0] == "Régie des réservoirs du Thier"
    gaps = [gap.title for gap in queries.list_gaps(queries.load_map(liege_basin.find_basin()))]
    assert gaps == ["Avant la crise", "Après la crise", "Pharmacie du Vieux Gué"]
