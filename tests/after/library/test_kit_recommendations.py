"""A recommendation of a field survey or of a scenario workshop joins the town's kit, with its phase and source."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.after.library.models import Notebook
from boucle.after.library.notebooks import actions, presets, queries
from boucle.foundation.core import clock
from boucle.together.consultations.models import Survey
from boucle.together.workshops.cards.actions import cards
from tests.factories import accounts, contributions, plan_pages, workshops
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db


def read_kit():
    chapters = queries.list_chapters(Notebook.objects.get())
    return [(chapter.name, [each.entry.contribution.title for each in chapter.entries]) for chapter in chapters]


def test_a_scenario_workshops_card_goes_under_the_phase_of_its_column():
    made, user = workshops.workshop("foresight")
    workshops.step_under_way(made, user, 1)
    made.steps.filter(number=7).update(began_at=clock.now())
    made.refresh_from_db()
    recommending = made.steps.get(number=7)
    actions.start_kit(territory=made.contribution.territory, user=user)
    card = cards.create_card(step=recommending, text="Afficher au hall", place=cards.Place(1))
    client = plan_pages.client_for(user)
    detail = reverse("workshops:card", args=[made.contribution.reference, card.pk])
    form = client.get(read_main(client.get(detail)).get("link", "Ajouter au kit")["href"])
    submit(client, form)
    submit(client, form)
    kit = dict(read_kit())
    assert (kit["Pendant"][-1], sum(map(len, kit.values()))) == ("Afficher au hall", len(presets.list_kit_sheets()) + 1)
    assert made.contribution.title in Client().get(reverse("library:notebook", args=[Notebook.objects.get().slug])).text
    assert "Ajouter au kit" not in client.get(detail).text


def test_a_surveys_recommendations_start_a_kit_in_the_order_of_the_phases():
    made, user = workshops.workshop("free")
    survey = Survey.objects.create(territory=made.contribution.territory, title="Trois vallées", purpose="Comprendre.")
    client = plan_pages.client_for(user)
    page = reverse("consultations:survey_synthesis", args=[survey.pk])
    form = read_main(client.get(page)).get("link", "Ajouter une recommandation")["href"]
    submit(client, form, title="Garder les photos", phase="after")
    submit(client, form, title="Lister les relais", phase="before")
    assert read_kit() == [("Avant", ["Lister les relais"]), ("Après", ["Garder les photos"])]
    assert "Trois vallées" in queries.build_notebook_booklet(Notebook.objects.get()).chapters[-1].text
    assert "Garder les photos" in client.get(page).text


def test_another_towns_survey_cannot_be_quoted():
    survey = Survey.objects.create(territory=contributions.commune("Oullins"), title="Privée", purpose="Comprendre.")
    place = contributions.commune()
    url = reverse("library:add_to_kit", args=[place.slug], query={"survey": survey.pk})
    assert plan_pages.client_for(accounts.coordinator(place)).get(url).status_code == 404
