"""The supplied kit and the notebook of a former parents' space."""

from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.utils import translation

from boucle.after.library.models import Notebook
from boucle.after.library.notebooks import actions, presets
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.messages import jobs as messages_jobs
from tests.after.library.notebooks_helpers import login_client
from tests.factories import accounts, initiatives, library

pytestmark = pytest.mark.django_db


def start(place, preset):
    client = login_client(accounts.coordinator(place))
    assert client.get(f"/t/{place.slug}/{preset}/").status_code == 200
    assert not Notebook.objects.exists()
    for _click in range(2):
        client.post(f"/t/{place.slug}/{preset}/")
    notebook = Notebook.objects.get()
    return client, notebook, f"/notebooks/{notebook.slug}/"


@pytest.mark.parametrize("language", ["fr", "en"])
def test_the_kit_has_four_whole_sheets_per_phase(language):
    with translation.override(language):
        sheets = presets.list_kit_sheets()
    assert [sheet["phase"] for sheet in sheets] == ["before"] * 4 + ["during"] * 4 + ["after"] * 4
    assert all("\n5. " in sheet["text"] and sheet["language"] == language for sheet in sheets)


def test_an_adapted_sheet_is_printed_and_an_outdated_form_keeps_its_text():
    client, notebook, url = start(library.place(), "kit")
    edit = f"{url}entries/{notebook.entries.first().pk}/edit/"
    seen = client.get(edit).context["form"]["seen"].value()
    data = {"title": "Le registre", "text": "Inscriptions au guichet 3.", "chapter": "Avant", "seen": seen}
    assert client.post(edit, data).status_code == 302
    assert "guichet 4" in client.post(edit, data | {"text": "Inscriptions au guichet 4."}).text
    printed = Client().get(f"{url}document/html/").text
    assert printed.index("guichet 3") < printed.index("bénévoles spontanés") < printed.index("Faire durer")
    assert notebook.entries.count() == 12
    for transition in Transition.objects.filter(verb="publish"):
        messages_jobs.notify_author(transition.pk)
    assert not notebook.created_by.emails.exists()


def build_former_space(place):
    user = accounts.coordinator(place)
    notebook = actions.create_notebook(territory=place, user=user, title="Parents")
    Notebook.objects.update(preset="parents", is_open=True)
    return login_client(user), notebook, f"/notebooks/{notebook.slug}/"


def test_a_former_parents_space_keeps_its_tips_and_gives_listings_their_ages():
    place = initiatives.metropole()
    _client, notebook, url = build_former_space(place)
    assert Client().get(url).url == f"/t/{place.slug}/parents/"
    listing = initiatives.published(place, theme="enfants")
    notebook.entries.create(contribution=listing, position=1, ages=["3-5"], is_kept=False)
    migration = import_module("boucle.after.library.migrations.0018_parents_in_the_directory")
    migration.move_ages(apps, connection.schema_editor())
    assert [listing.title in Client().get(url, {"age": age}).text for age in ("0-2", "3-5")] == [False, True]
    assert listing.title not in Client().get(f"/t/{place.slug}/list/?public=ages_0_2").text
    assert Client().get(f"{url}propose/").url == f"/t/{place.slug}/propose/?public=parents"


def test_a_fiche_is_found_by_title_and_placing_it_approves_no_pending_revision():
    place = library.place()
    client, notebook, url = build_former_space(place)
    fiche = library.article(territory=place, title="Contes du soir").contribution
    library.article(State.PROPOSED, territory=place, title="Contes secrets")
    assert client.get(f"{url}edit/", {"q": "contes"}).context["found"] == [fiche]
    client.post(f"{url}add/", {"reference": fiche.reference})
    lifecycle_actions.revise(
        contribution=fiche, content={"title": "Autre"}, by=rules.Principal(user=notebook.created_by)
    )
    client.post(f"{url}entries/{notebook.entries.get().pk}/edit/", {"ages": ["3-5"]})
    entry = notebook.entries.get()
    assert (entry.ages, entry.contribution.title) == (["3-5"], "Contes du soir")
