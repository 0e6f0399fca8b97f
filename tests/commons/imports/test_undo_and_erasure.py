"""An undo keeps what was edited or confirmed since, and an erased person does not come back unasked."""

import io

import pytest

from boucle.before.town.enums import Content
from boucle.before.town.models import Refuge, Role
from boucle.commons.opendata.actions import runs, undo
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.personal_data import queries
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.situations import actions as situations_actions
from boucle.together.consultations.enums import Access
from tests import import_pages, scenes
from tests.before.plans.entries_import_form_helpers import preview
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import
from tests.factories import accounts, consultations, mutual_aid
from tests.together.consultations.panel_helpers import send_list

REGISTER = "/t/bron/neighbours/register/"
HEADER = "Nom;Adresse;Téléphone\n"
IDA, LEO, ZOE = "Ida Roux;1 rue Haute;0639980001\n", "Léo Blanc;2 rue Haute;0639980002\n", "Zoé Noir;3 rue Haute;\n"
CHOICES = runs.ImportChoices(publishes=True, default_theme="soins", source="list")


@scenes.scene
def town():
    situations_actions.load_themes()
    return mutual_aid.place()


@pytest.fixture
def user(town, client):
    client.force_login(user := accounts.coordinator(town))
    return user


def send(client, text, path=REGISTER, **fields):
    return client.post(path, {"list": io.BytesIO(text.encode()), **fields})


def erase(territory, name):
    found = queries.find_person(territory, name=name)
    assert erasure.erase_person(
        territory=territory, user=None, found=found, keys=[each.key for each in found.results]
    ).erased


def list_registered():
    return list(RegisteredPerson.objects.values_list("contact__name", flat=True))


def test_the_register_keeps_and_names_edited_and_confirmed_entries(client, user):
    report = send(client, HEADER + IDA + LEO + ZOE)
    RegisteredPerson.objects.filter(contact__name="Ida Roux").update(remarks="Sous oxygène")
    send(client, HEADER + LEO)
    send(client, HEADER + ZOE, preview="1")
    assert import_pages.undo(client, report).context["names"] == list_registered() == ["Ida Roux", "Léo Blanc"]
    assert import_pages.count(send(client, HEADER + ZOE)) == {"new": 1}


def test_subscribers_confirmed_by_a_later_file_are_kept(client, user):
    options = {"path": "/t/bron/alerts/subscribers/", "do": "import", "have_agreed": "on"}
    header = "Nom;Téléphone;Accord;Date d'inscription\n"
    ida, leo = "Ida Roux;0639980001;oui;12 Mar 2025\n", "Léo Blanc;0639980002;oui;3 janvier 2024\n"
    report = send(client, header + ida + leo, **options)
    assert import_pages.count(report) == {"new": 2}
    send(client, header + leo, **options)
    assert import_pages.undo(client, report).context["names"] == [AlertSubscriber.objects.get().name] == ["Léo Blanc"]


def test_the_towns_edited_and_confirmed_places_are_kept(client, db):
    address, page = preview(client, Content.REFUGES, "Nom;Lits\nDojo;5\nHalle;9\nPréau;3")
    report = import_pages.confirm(client, page)
    Refuge.objects.filter(name="Préau").update(beds=30)
    import_pages.confirm(client, client.post(address, {"pasted": "Nom;Lits\nHalle;9"}))
    assert import_pages.undo(client, report).context["names"] == ["Halle", "Préau"]
    assert Refuge.objects.count() == 2


def test_a_listing_confirmed_by_a_later_import_is_kept(town, user):
    run_import(first := read(town, "Nom;Commune\nHalle;Bron\nPréau;Bron", choices=CHOICES, user=user))
    run_import(read(town, "Nom;Commune\nHalle;Bron", choices=CHOICES, user=user))
    undo.start_undo(run=first)
    undo.undo_batch(run=first)
    assert Contribution.objects.get(state="published").title == "Halle" and "confirmé" in list_row_messages(first)[0]


def test_erased_and_removed_people_stay_out_of_the_register_until_entered_by_hand(client, town, user):
    send(client, HEADER + IDA + ZOE)
    erase(town, "Ida Roux")
    register_actions.remove_person(person=RegisteredPerson.objects.get(), user=user)
    namesake = "Ida Roux;8 rue Basse;0639980008\n"
    report = send(client, HEADER + IDA + ZOE + namesake)
    assert import_pages.count(report) == {"new": 1, "left_out": 2} and "effacée" in report.text
    register_actions.import_people(territory=town, user=user, people=[ListedPerson("Zoé Noir", "3 rue Haute")])
    assert import_pages.count(send(client, HEADER + IDA + ZOE)) == {"known": 1, "left_out": 1}


def test_an_erased_holder_or_deputy_leaves_their_role_vacant(client, db):
    text = "Fonction;Nom;Portable;Suppléant\nMaire;Ida Roux;0639980001;Léo Blanc 06 39 98 00 02"
    address, page = preview(client, Content.DIRECTORY, text)
    import_pages.confirm(client, page)
    for name in ("Ida Roux", "Léo Blanc"):
        erase(Role.objects.first().town, name)
    assert "a été effacée" in import_pages.confirm(client, client.post(address, {"pasted": text})).text
    assert list(Role.objects.values_list("contact", flat=True)) == [None, None]


def test_an_erased_panellist_is_not_invited_again(db):
    row, text = consultations.consultation(access=Access.PANEL), "Nom;Courriel\nIda Roux;ida@example.org"
    send_list(row, text=text)
    erase(row.contribution.territory, "Ida Roux")
    assert import_pages.count(send_list(row, text=text)) == {"left_out": 1}


def test_the_erased_contact_of_a_listing_is_not_restored(town, user):
    text = "Nom;Commune;Responsable;Portable\nHalle;Bron;Ida Roux;0639980001"
    run_import(read(town, text, choices=CHOICES, user=user))
    erase(town, "Ida Roux")
    run_import(read(town, text, choices=CHOICES, user=user))
    assert not Contact.objects.filter(name="Ida Roux").exists()
