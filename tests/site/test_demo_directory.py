"""The demo directory: invented actors, seeded once; two who have met, two who should."""

import pytest

from boucle.after.library.models import Draft
from boucle.demo import directory, dominos, research
from boucle.foundation.actors.models import Actor, Meeting, Tie
from boucle.foundation.actors.queries import suggestions
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.directory.mapping import queries
from tests.factories import accounts, demo

pytestmark = pytest.mark.django_db


def test_the_demo_directory_is_seeded_once_with_a_meeting_and_a_suggestion() -> None:
    demo.load_belgian_reference_data()
    basin = dominos.seed_basin()
    for _time in range(2):
        directory.seed_actors(territory=basin, user=accounts.coordinator(basin))
        research.seed_research(territory=basin, user=accounts.coordinator(basin))
    assert (Actor.objects.count(), Tie.objects.filter(answer="accepted").count()) == (7, len(directory.TIES))
    assert list(Meeting.objects.values_list("answer", "words")) == [("accepted", "")]
    assert OutgoingEmail.objects.filter(template="meeting_made").count() == 2
    assert not Actor.objects.filter(is_person=True, is_shared=True).exists()
    team = Actor.objects.get(contribution__title="Atelier Eaux basses")
    found = [each.actor.contribution.title for each in suggestions.list_suggestions(team)]
    assert found[0] == "Régie des réservoirs du Thier"
    assert sorted(Draft.objects.values_list("stage", flat=True)) == ["checking", "done"]
    gaps = [gap.title for gap in queries.list_gaps(queries.load_map(basin))]
    assert gaps == ["Avant la crise", "Après la crise", "Pharmacie du Vieux Gué"]
