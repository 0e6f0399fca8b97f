"""The demo's workshops, as whoever opens the demo finds them."""

import pytest
from django.test import Client

from boucle.foundation.tasks.models import Task
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.steps.board import load_board

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("demo")]


def test_three_projects_lead_back_to_the_first_questions(client: Client) -> None:
    questions = Workshop.objects.get(contribution__title="Après la soirée sans courant")
    assert Task.objects.filter(card__step__workshop=questions).count() == 3
    report = client.get(f"/workshops/{questions.contribution.reference}/").content.decode()
    for words in ("Trente litres d’eau par palier", "Syndics et bailleurs", "Plus d’eau au quatrième à 18 h 10."):
        assert words in report


def test_four_models_are_placed_on_two_axes() -> None:
    models = Workshop.objects.get(contribution__title="Quatre façons de tenir un plan d’urgence")
    whole = load_board(models)
    plane = whole.steps[3]
    middles = [tally.median for tally in whole.count(plane).tallies]
    lefts = [middle[0] for middle in middles if middle]
    assert len(lefts) == len(middles) == 4 and lefts == sorted(lefts)
