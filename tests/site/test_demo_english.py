"""The demo's tour, in English."""

import pytest
from django.urls import reverse

from boucle.demo import seed, story, tour

STOPS = {
    "2": "Crisis directory",
    "3": "Parc care home",
    "4": "Tilleuls sports hall",
    "5": "lost power",
    "6": "key safe",
}


@pytest.mark.slow
def test_the_tour_is_told_in_english(db, client, settings):
    settings.LANGUAGE_CODE = "en"
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    for part in story.FIRST_PARTS:
        story.seed_part(part)
    for number, words in STOPS.items():
        page = client.post(reverse("demo:try", args=[tour.STOPS[number].role]), {"stop": number}, follow=True)
        assert words in page.text, number


def test_every_text_of_the_delphi_has_its_english():
    survey = seed.load_json(seed.DATA_DIR / "consultations" / "delphi.json")
    texts = {each["text"] for name in ("answers", "scale", "born") for each in survey[name]}
    assert texts - seed.load_english().keys() == set()
