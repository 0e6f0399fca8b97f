"""The initiative form: input, output and validation errors."""

from typing import Any

import pytest
from django.utils import translation

from boucle.during.initiatives import forms
from boucle.during.initiatives.actions import content as initiatives_content
from boucle.during.initiatives.forms import initiative
from boucle.during.initiatives.models import Initiative, OpenSpan
from boucle.during.initiatives.queries import fields
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions as contributions_factories
from tests.factories import territories

pytestmark = pytest.mark.django_db


@scenes.scene
def lyon() -> Territory:
    places = territories.load()
    contributions_factories.theme()
    return places["200046977"]


def build_form_data(**changes: Any) -> dict[str, Any]:
    return {"title": "Soupe chaude", "text": "À midi.", "theme": "manger", "commune": "Bron", **changes}


def form(lyon: Territory, **changes: Any) -> forms.InitiativeForm:
    return forms.InitiativeForm(build_form_data(**changes), territory=lyon)


def get_field_error(lyon: Territory, field: str, **changes: Any) -> str:
    """Return a field's error message, in French."""
    with translation.override("fr"):
        filled = form(lyon, **changes)
        assert not filled.is_valid()
        return " ".join(filled.errors[field]).replace("\xa0", " ")


def test_a_title_a_theme_and_a_text_are_enough(lyon: Territory) -> None:
    filled = form(lyon)
    assert filled.is_valid(), filled.errors
    content = filled.content()
    assert filled.place.name == "Bron"
    assert (content["territory"], content["variety"], content["side"]) == ("69029", "initiative", "need")


def test_the_form_output_is_what_the_lifecycle_stores(lyon: Territory) -> None:
    filled = form(
        lyon,
        audiences=["families", "carers"],
        opens="10:00",
        closes="12:00",
        starts_on="2027-01-14",
        public_url="exemple.example/soupe",
        point="45.7344, 4.9117",
        is_full="on",
    )
    assert filled.is_valid(), filled.errors
    made = lifecycle_actions.propose(
        kind="initiative", territory=filled.place, content=filled.content(), by=rules.ANONYMOUS
    ).contribution
    stored = lifecycle_queries.get_content(lifecycle_queries.list_with_related().get(pk=made.pk))
    assert {**stored, **filled.content()} == stored
    assert stored["hours"] == "Mo-Su 10:00-12:00"
    assert stored["public_url"] == "https://exemple.example/soupe"
    assert made.tile is not None
    assert OpenSpan.objects.count() == 7


def test_stored_content_prefills_the_form_and_round_trips(lyon: Territory) -> None:
    weeks = ["", "24/7", "Mo-Fr 08:00-12:00,14:00-19:00", "Mo-Su 20:00-08:00", "Mo-Fr 08:00-12:00; PH closed"]
    for hours in weeks:
        with translation.override("fr"):
            first = form(lyon, hours=hours, audiences=["families"], point="45.7344, 4.9117")
            assert first.is_valid(), first.errors
            again = forms.InitiativeForm(initiative.build_initiative_initial(first.content(), lyon), territory=lyon)
            assert again.is_valid(), again.errors
            assert again.content() == first.content()


def test_no_commune_means_everywhere_in_the_territory(lyon: Territory) -> None:
    filled = form(lyon, commune="")
    assert filled.is_valid()
    assert filled.content()["territory"] == lyon.code


def test_a_point_determines_the_commune(lyon: Territory) -> None:
    filled = form(lyon, commune="", point="45.7344, 4.9117")
    assert filled.is_valid(), filled.errors
    assert filled.place.name == "Bron"


@pytest.mark.parametrize(
    ("field", "changes", "sentence"),
    [
        ("title", {"title": " \x00 "}, "Indiquez un titre court."),
        ("text", {"text": ""}, "Décrivez en quelques mots l’aide proposée."),
        ("theme", {"theme": "licornes"}, "Ce thème n’existe pas ici : choisissez-en un dans la liste."),
        ("theme", {"theme": ""}, "Choisissez un thème."),
        (
            "commune",
            {"commune": "Atlantide"},
            "Commune « Atlantide » introuvable (Métropole de Lyon). Saisissez son nom complet ou son code postal.",
        ),
        (
            "commune",
            {"commune": "", "territory": "93066"},
            "Commune « 93066 » introuvable (Métropole de Lyon). Saisissez son nom complet ou son code postal.",
        ),
        (
            "point",
            {"point": "48.85, 2.35"},
            "Ce point est en dehors de : Métropole de Lyon. Vérifiez la latitude et la longitude, ou laissez vide.",
        ),
        ("point", {"point": "au coin"}, "Saisissez la latitude, puis la longitude, par exemple 45.7712, 4.8803."),
        ("lat", {"lat": "45.7"}, "Indiquez la latitude et la longitude, en degrés."),
        (
            "closes",
            {"opens": "14:00", "closes": "09:00"},
            "La fin (9 h) vient avant le début (14 h). Corrigez l’une des deux heures.",
        ),
        ("closes", {"opens": "14:00"}, "Indiquez l’heure de début et l’heure de fin."),
        (
            "tuesday",
            {"tuesday": "le matin"},
            "Horaires non reconnus : « le matin ». Saisissez 8 h-12 h, 14 h-19 h, ou « fermé ».",
        ),
        (
            "ends_on",
            {"starts_on": "2027-02-01", "ends_on": "2027-01-01"},
            "Le dernier jour vient avant le premier. Corrigez l’un des deux.",
        ),
    ],
)
def test_invalid_input_gets_an_error_on_its_field(
    lyon: Territory, field: str, changes: dict[str, Any], sentence: str
) -> None:
    assert get_field_error(lyon, field, **changes) == sentence


def test_a_commune_whose_name_is_shared_offers_the_choice() -> None:
    places = territories.load()
    contributions_factories.theme()
    ain = places["FR-01"]
    filled = form(ain, commune="Saint-Denis")
    names = [each.territory.name for each in filled.candidates] if not filled.is_valid() else []
    if filled.is_valid():  # the exact name wins inside the territory
        assert filled.place.code == "01373"
    else:
        assert len(names) > 1


def test_the_code_of_a_chosen_candidate_wins(lyon: Territory) -> None:
    filled = form(lyon, commune="Saint", territory="69204")
    assert filled.is_valid(), filled.errors
    assert filled.place.name == "Saint-Genis-Laval"


def test_hidden_characters_are_stripped_and_the_rest_preserved(lyon: Territory) -> None:
    filled = form(lyon, title="Soupe 🍲\x00 \u202eשלום", text="مرحبا\n<script>alert(1)</script>")
    assert filled.is_valid(), filled.errors
    assert filled.content()["title"] == "Soupe 🍲 שלום"
    assert filled.content()["text"] == "مرحبا\n<script>alert(1)</script>"


def test_a_child_of_a_displayed_theme_is_accepted(lyon: Territory) -> None:
    assert "salles-chauffees" not in dict(form(lyon).fields["theme"].choices)
    filled = form(lyon, theme="salles-chauffees")
    assert filled.is_valid(), filled.errors


def test_a_situation_opens_its_own_themes(lyon: Territory) -> None:
    situation = contributions_factories.situation(lyon)
    situation.themes.add(contributions_factories.theme("manger"))
    filled = forms.InitiativeForm(build_form_data(theme="chaleur"), territory=lyon, situation=situation)
    assert [slug for slug, _ in filled.fields["theme"].choices] == ["", "manger"]
    assert list(filled.errors) == ["theme"]


def test_variable_hours_are_recomputed(lyon: Territory) -> None:
    filled = form(lyon, hours="Mo-Su 10:00-12:00; PH off")
    assert filled.is_valid()
    lifecycle_actions.propose(kind="initiative", territory=lyon, content=filled.content(), by=rules.ANONYMOUS)
    OpenSpan.objects.all().delete()
    assert initiatives_content.refresh_spans() == 1
    assert OpenSpan.objects.exists()
    assert (
        fields.serialize_initiative(lifecycle_queries.list_with_related().get())["hours"]
        == Initiative.objects.get().hours
    )
