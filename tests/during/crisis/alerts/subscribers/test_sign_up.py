"""Residents sign up by themselves; staff enrol people or import a list."""

import re
from datetime import timedelta

import pytest
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile

from boucle.during.crisis.alerts.subscribers import queries
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.alerts.subscribers.forms import SignUpForm
from boucle.during.crisis.models import AlertSubscriber
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import OptOut
from boucle.foundation.territories.models import Territory
from tests import import_pages, scenes
from tests.during.crisis.alerts.subscribers.helpers import subscribe, work
from tests.factories import rooms

pytestmark = pytest.mark.essential

URL, STAFF_URL, NUMBER = "/t/bron/alerts/sign-up/", "/t/bron/alerts/subscribers/", "+33639980001"


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def sign_up(client, destination="06 39 98 00 01", **fields):
    response = client.post(URL, {"destination": destination, "language": "fr", **fields})
    work()
    return response


def list_confirmed(*names):
    return list(AlertSubscriber.objects.exclude(confirmed_at=None).values_list(*names))


def test_a_code_confirms_a_number_replaces_its_details_and_lifts_a_stop(crew, gateway, client):
    subscribe(crew, NUMBER, address="2 Rue Basse")
    AlertSubscriber.objects.update(enrolled_by=None)
    OptOut.objects.create(number=NUMBER, created_at=clock.now())
    url = sign_up(client, "+33 (0)6 39 98 00 01", address="2 rue Basse").url
    assert client.post(url, {"code": "é"}).status_code in (409, 422)
    assert list_confirmed("address") == [("2 Rue Basse",)]
    page = client.post(url, {"code": re.search(r"\d{6}", gateway.sent[0][1])[0]}, follow=True)
    assert "est confirmée" in page.text and list_confirmed("address") == [("2 rue Basse",)]
    assert not sms_queries.has_opted_out(NUMBER)
    assert "supprimée" in client.post(page.request["PATH_INFO"]).text and list_confirmed("pk") == []


def test_the_link_of_the_email_fills_in_the_code_but_does_not_confirm(crew, client):
    sign_up(client, "Resident@Example.org")
    link = re.search(r"http\S+", mail.outbox[-1].body)[0]
    code = client.get(link).context["form"]["code"].value()
    assert list_confirmed("pk") == []
    client.post(link, {"code": code})
    assert list_confirmed("destination", "channel") == [("resident@example.org", "email")]


def test_guessing_is_cut_short(crew, gateway, client):
    url = sign_up(client).url
    for _ in range(subscriptions.MAX_WRONG_CODES):
        client.post(url, {"code": "0"})
    assert "Trop de codes" in client.post(url, {"code": re.search(r"\d{6}", gateway.sent[0][1])[0]}).text


def test_one_number_gets_few_codes_and_unconfirmed_details_are_purged(crew, gateway, client):
    pages = [sign_up(client) for _ in range(6)]
    sign_up(client, "resident@example.org")
    assert len(gateway.sent) == 5 and "Trop de codes" in pages[-1].text
    with clock.freeze(clock.now() + timedelta(days=2)):
        subscriptions.purge_unconfirmed()
    assert not AlertSubscriber.objects.exists() and not Contact.objects.filter(email="resident@example.org").exists()


@pytest.mark.parametrize(
    ("destination", "error"),
    [
        ("04 65 71 00 01", "téléphone fixe"),
        ("voir ma fille", "complet"),
        ("+44 7624 000001", "ce numéro"),
        ("a@b", "courriel"),
    ],
)
def test_an_unusable_destination_is_explained(crew, gateway, client, destination, error):
    assert error in sign_up(client, destination).context["form"].errors["destination"][0]


def test_the_page_says_when_the_code_has_not_left(crew, gateway, client):
    gateway.failure = 401, {}
    assert "pas pu être envoyé" in client.get(sign_up(client).url).text
    assert "pas envoyer de SMS" in client.get(URL).text
    untried = client.post(URL, {"destination": "0639980002", "language": "fr"}, follow=True)
    assert "pas pu être envoyé" in untried.text


def test_staff_enrol_search_and_remove(crew, client):
    client.force_login(crew.mayor)
    data = {"do": "enrol", "name": "Odette Essai", "destination": "04.65.71.00.01", "language": "fr"}
    assert client.post(STAFF_URL, data).status_code == 422
    client.post(STAFF_URL, {**data, "has_agreed": "on"})
    [row] = client.post(STAFF_URL, {"search": "+33 4 65 71 00 01"}).context["rows"]
    assert row.channel == "call"
    client.post(STAFF_URL, {"do": "remove", "subscriber": row.pk})
    assert list_confirmed("pk") == []


def test_the_list_is_private(crew, client):
    assert client.get(STAFF_URL).status_code == 302
    for user in (crew.phone, crew.outsider):
        client.force_login(user)
        assert client.get(STAFF_URL).status_code == 403


def test_an_import_accounts_for_each_row_and_can_be_repeated(crew, client):
    rows = (
        "Nom;Adresse;Tél. fixe;Portable;Courriel;Mail personne à prévenir\n"
        "Anne Essai;3 rue Basse;04 65 71 00 01;639980002;Anne@example.org;fils@example.org\n"
        "Paul Essai;4 rue Basse;04 65 71 00 03;;;\n"
        "Luce Essai;5 rue Basse;voir sa fille;;;\n"
    )
    client.force_login(crew.mayor)
    for expected in ((2, 0), (0, 2)):
        data = {"do": "import", "have_agreed": "on", "list": SimpleUploadedFile("liste.csv", rows.encode("cp1252"))}
        report = client.post(STAFF_URL, data).context["report"]
        assert (
            report.counts["new"],
            report.counts["known"],
        ) == expected and "Luce Essai" in import_pages.list_warnings(report)[0]
    assert list_confirmed("destination") == [("+33639980002",), ("anne@example.org",), ("+33465710003",)]


def test_an_import_never_enrols_again_somebody_who_left(crew, client):
    rows = "Nom;Téléphone;Remarque\nAnne Essai;06 39 98 00 02;\nPaul Essai;04 65 71 00 03;ne veut pas de SMS\n"
    client.force_login(crew.mayor)
    for _ in range(2):
        data = {"do": "import", "have_agreed": "on", "list": SimpleUploadedFile("liste.csv", rows.encode())}
        report = client.post(STAFF_URL, data).context["report"]
        assert ("+33465710003",) in list_confirmed("destination")
        subscriptions.unsubscribe(AlertSubscriber.objects.filter(destination="+33639980002"))
    assert (report.counts["new"], report.counts["known"]) == (0, 1) and "Anne Essai" in import_pages.list_skipped(
        report
    )[0]


def confirm(client, address):
    url = sign_up(client, "resident@example.org", address=address).url
    return client.post(url, {"code": queries.compute_code(AlertSubscriber.objects.latest("pk"))}).url


@pytest.mark.parametrize("address", ["1 rue Haute", "2 rue Basse", ""])
def test_an_old_link_unsubscribes_after_signing_up_again(crew, client, address):
    first = confirm(client, "1 rue Haute")
    confirm(client, address)
    confirm(client, address)
    client.post(first, {"List-Unsubscribe": "One-Click"})
    assert list_confirmed("pk") == []


def test_a_second_address_is_added_and_the_first_can_be_removed(crew, client):
    first, second = confirm(client, "1 rue Haute"), confirm(client, "2 rue Basse")
    assert "1 rue Haute" in client.get(second).text and len(list_confirmed("pk")) == 2
    client.post(second, {"remove": AlertSubscriber.objects.earliest("pk").pk})
    assert list_confirmed("address") == [("2 rue Basse",)] and "2 rue Basse" in client.get(first).text


@pytest.mark.parametrize(
    ("code", "written", "number"),
    [
        ("98818", "75 12 34", "+687751234"),
        ("98735", "87 12 34 56", "+68987123456"),
        ("97502", "+508 55 12 34", "+508551234"),
        ("98818", "06 39 98 00 01", NUMBER),
        ("97411", "07 09 20 12 34", "+262709201234"),
        ("69029", "+687 75 12 34", None),
    ],
)
def test_an_overseas_mobile_gets_a_code_in_its_own_territory(crew, gateway, code, written, number):
    place = Territory.objects.get(slug="bron")
    place.code = code
    form = SignUpForm({"destination": written, "language": "fr"}, territory=place)
    form.is_valid()
    assert form.cleaned_data.get("destination") == number
