"""The supplied kit and the parents' space."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import translation

from boucle.after.library.models import Notebook
from boucle.after.library.notebooks import presets
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.situations.models import Theme
from tests.after.library.notebooks_helpers import login_client
from tests.factories import accounts, library
from tests.html_forms import read_form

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


def test_the_parents_space_follows_the_list_and_keeps_out_what_was_removed():
    place = library.place()
    Theme.objects.get_or_create(slug="enfants", defaults={"name_fr": "Enfants", "name_en": "Children"})
    client, _notebook, url = start(place, "parents")
    fiche = library.article(territory=place, title="Garde du mercredi", theme="enfants").contribution
    assert fiche.title in Client().get(url).text
    own = f"{url}add/?reference={fiche.reference}"
    assert own in client.get(f"{url}edit/").text
    client.post(own, {"remove": 1})
    assert fiche.title not in Client().get(url).text
    client.post(own, {"reference": fiche.reference, "ages": ["3-5"]})
    assert [Client().get(url, {"age": age}).text.count(fiche.title) for age in ("0-2", "3-5")] == [0, 1]


def test_a_parents_tip_has_ages_and_needs_one_approval():
    _client, notebook, url = start(library.place(), "parents")
    with clock.freeze(clock.now() - timedelta(minutes=1)):
        blank = dict(read_form(Client().get(f"{url}propose/"), "ages"))
    assert blank.keys().isdisjoint({"hazard", "licence"})
    Client().post(f"{url}propose/", blank | {"title": "Ombres", "text": "Une lampe.", "ages": "3-5", "consent": "on"})
    assert "Ombres" not in Client().get(url).text
    tip = notebook.entries.get().contribution
    lifecycle_actions.publish(contribution=tip, by=rules.Principal(user=notebook.created_by))
    assert ["Ombres" in Client().get(url, {"age": age}).text for age in ("0-2", "3-5")] == [False, True]


def test_parents_read_and_print_what_suits_their_child():
    place = library.place()
    Theme.objects.get_or_create(slug="enfants", defaults={"name_fr": "Enfants", "name_en": "Children"})
    library.article(territory=place, title="Ligne des familles", theme="enfants")
    library.article(State.PROPOSED, territory=place, title="Pas relue", theme="enfants")
    client, _notebook, url = start(place, "parents")
    for title, ages in (("Biberons", ["0-2"]), ("Devoirs", ["6-11", "12-17"])):
        client.post(f"{url}write/", {"title": title, "text": "À la salle des fêtes.", "ages": ages})
    assert Client().get(f"/t/{place.slug}/parents/").url == url
    titles = ("Ligne des familles", "Biberons", "Devoirs", "Pas relue")
    for age, shown in (("0-2", [0, 1]), ("12-17", [0, 2]), ("3-5", [0]), ("nonsense", [0, 1, 2])):
        for path in (url, f"{url}document/html/"):
            page = Client().get(path, {"age": age}).text
            assert [at for at, title in enumerate(titles) if title in page] == shown


def test_a_fiche_is_found_by_title_and_placing_it_approves_no_pending_revision():
    place = library.place()
    client, notebook, url = start(place, "parents")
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
