"""Vague addresses, shared numbers and untidy spreadsheets leave nobody out."""

import io
from unittest.mock import Mock

import pytest
from django.db import OperationalError

from boucle.during.crisis.alerts.subscribers.actions import dispatch, importer, subscriptions
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from tests import import_pages, scenes
from tests.during.crisis.alerts.alerts_helpers import send
from tests.during.crisis.alerts.subscribers.helpers import call_next, subscribe, work
from tests.factories import addresses, rooms
from tests.foundation.sms.helpers import reply

pytestmark = pytest.mark.essential

MOBILE = "+33639980001"
VAGUE = [
    *("-", "inconnue", "rue inconnue", "Bron", "12", "angle Dormoy / Taillade", "rue Dormoy"),
    *("Les Granges", "lieu-dit Le Puy", "Rés. des Tilleuls, bât. B", "en face du 3 rue Haute", "rue Haute / rue Basse"),
]


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def run_import(crew, rows):
    file = io.BytesIO(rows.encode())
    return import_pages.import_as_guessed(importer.SubscriberImporter(crew.room.situation.territory, crew.mayor), file)


def list_called(alert):
    work()
    return {call.subscriber.address for call in alert.calls.all()}


@pytest.mark.parametrize("has_base", [False, True])
def test_a_street_alert_leaves_out_only_those_in_another_street(crew, has_base):
    if has_base:
        names = ("Rue des Lilas", "Rue Marx Dormoy", "Quai Perrache")
        addresses.load([("8", "", name, "69500", "69029", "Bron", 45.7, 4.9) for name in names])
    for address in (*VAGUE, "8 rue des Lilas, 69500 Bron", "2 chemin Neuf"):
        subscribe(crew, MOBILE, address=address)
    assert list_called(send(crew, streets=["rue Marx Dormoy"])) >= {*VAGUE[1:], "2 chemin Neuf"}
    called = list_called(send(crew, streets=["quai Perrache"]))
    assert "-" in called
    assert ("8 rue des Lilas, 69500 Bron" not in called) == has_base  # without a base, another name proves nothing
    assert "8 rue des Lilas, 69500 Bron" in list_called(send(crew, streets=["Hameau des Granges"]))


def test_households_that_share_a_failed_mobile_are_all_called_with_their_landlines(crew, gateway, client):
    run_import(
        crew, "Nom;Adresse;Portable;Fixe\nAnne;3 rue Basse;0639980001;\nJean;4 rue Haute;0639980001;0465710002\n"
    )
    gateway.invalid = {MOBILE}
    alert = send(crew)
    assert list_called(alert) == {"3 rue Basse", "4 rue Haute"}
    client.force_login(crew.mayor)
    pages = [call_next(client, crew.room).text]
    client.force_login(crew.phone)
    pages.append(call_next(client, crew.room).text)
    assert sorted("04 65 71 00 02" in page for page in pages) == [False, True]


def test_the_import_reads_languages_and_reports_refusals_and_typos(crew):
    report = run_import(
        crew,
        "Nom;Portable;Fixe;Courriel;Langue;Remarque\n"
        "Anne;0639980001;;;Néerlandais;ne veut plus sortir\n"
        "Paul;0639980002;;;;ne veut plus recevoir les alertes\n"
        "Luce;06 39 98;0465710003;luce@example;klingon;\n",
    )
    assert list(AlertSubscriber.objects.values_list("name", "language")) == [("Anne", "nl"), ("Luce", "fr")]
    for expected, warning in zip(
        ("Paul", "06 39 98", "luce@example", "klingon"), import_pages.list_warnings(report), strict=True
    ):
        assert expected in warning


def test_refusing_calls_keeps_the_mobile_and_a_house_number_column_is_read(crew):
    run_import(
        crew,
        "Naam;Straat;Huisnummer;Portable;Remarque\n"
        "Anne;rue Basse;3;0639980001;ne veut pas d'appel, SMS uniquement\n"
        "Luce;rue Basse;5;0639980002;ne souhaite pas être appelée sur le fixe\n"
        "Paul;rue Basse;7;0639980003;à retirer de la liste\n"
        "Jean;rue Basse;9;0639980004;ne veut pas d'appel ni de SMS\n",
    )
    assert sorted(AlertSubscriber.objects.values_list("address", flat=True)) == ["3 rue Basse", "5 rue Basse"]


def test_a_file_without_headers_keeps_its_addresses(crew):
    run_import(crew, "Anne Essai;3 rue Basse;0639980001\nPaul Essai;4 rue Haute;0639980002\n")
    assert list(AlertSubscriber.objects.values_list("address", flat=True)) == ["3 rue Basse", "4 rue Haute"]


def test_stop_is_not_counted_and_start_brings_the_alert_in_force(crew, gateway, client):
    subscribe(crew, MOBILE)
    reply("STOP", MOBILE)
    send(crew)
    work()
    client.force_login(crew.mayor)
    context = client.get("/t/bron/alerts/subscribers/").context
    assert not gateway.sent and context["opted_out"] == 1 and not any(count for _label, count in context["counts"])
    for _time in range(2):
        reply("START", MOBILE)
        work()
    assert len(gateway.sent) == 1


def test_people_enrolled_together_each_get_the_alert_in_force(crew, gateway):
    send(crew)
    work()
    numbers = [MOBILE, "+33639980002"]
    shared = {"territory": crew.room.situation.territory, "channel": AlertChannel.SMS, "language": "fr"}
    people = [subscriptions.Details(destination=number, **shared) for number in numbers]
    subscriptions.enrol_new(people, user=crew.mayor)
    work()
    assert sorted(number for number, _text in gateway.sent) == numbers


def test_an_enrolment_that_fails_halfway_gets_the_alert_when_it_is_tried_again(crew, gateway, monkeypatch):
    send(crew)
    work()
    with monkeypatch.context() as patched, pytest.raises(OperationalError):
        patched.setattr(dispatch, "queue_current_alerts", Mock(side_effect=OperationalError))
        subscribe(crew, MOBILE)
    subscribe(crew, MOBILE)
    work()
    assert [number for number, _text in gateway.sent] == [MOBILE]


def test_imported_remarks_reach_the_call_list_and_a_later_import_corrects_them(crew, client):
    header = "Nom;Téléphone;Courriel;Né le;Remarques;Personne à prévenir;Portable conjoint\n"
    for remark in ("absente", "sourde"):
        cells = f"{remark};sa fille 06 39 98 00 05;06 39 98 00 06"
        run_import(crew, f"{header}Odette;04 65 71 00 04;o@example.org;01/02/1940;{cells}")
    alert = send(crew)
    work()
    assert alert.calls.get().subscriber.remarks.splitlines()[0] == "sourde"
    client.force_login(crew.mayor)
    page = call_next(client, crew.room).text
    assert "sourde" in page and "sa fille" in page and "1940" not in page
    assert "06 39 98 00 06" in alert.calls.get().subscriber.remarks


def test_only_a_clear_yes_enrols_and_a_relative_is_not_enrolled(crew):
    answers = ["Oui, je souhaite les recevoir", "Non merci", "Sans façon", "oui mais plus tard", ""]
    header = "Nom;Portable;Souhaitez-vous les alertes de la commune ?;Nom;Portable;Courriel\n"
    lines = [f"Essai;063998000{n};{answer};Roy;0639980099;roy@example.org\n" for n, answer in enumerate(answers)]
    report = run_import(crew, header + "".join(lines))
    assert list(AlertSubscriber.objects.values_list("name", "destination")) == [("Essai", "+33639980000")]
    assert all(
        (answer or "vide") in line for answer, line in zip(answers[1:], import_pages.list_skipped(report), strict=True)
    )


def test_consent_may_be_given_for_one_channel(crew):
    run_import(crew, "Nom;Portable;Courriel;Alerte SMS;Alerte mail\nAnne;0639980001;a@example.org;non;x\n")
    assert AlertSubscriber.objects.get().destination == "a@example.org"


def test_the_preview_saves_nothing_and_its_chosen_columns_are_used(crew, client):
    client.force_login(crew.mayor)
    file = io.BytesIO(b"Nom;Portable;Case B\nAnne;0639980001;oui\nPaul;0639980002;bof\n")
    path = "/t/bron/alerts/subscribers/"
    page = client.post(path, {"do": "import", "have_agreed": "on", "list": file, "preview": "1"})
    assert import_pages.count(page) == {"new": 2} and not AlertSubscriber.objects.exists()
    report = import_pages.confirm(client, page, column_2="consent")
    assert AlertSubscriber.objects.get().name == "Anne" and import_pages.count(report) == {"new": 1, "left_out": 1}
    assert "consentement" in report.context["importer"].describe_columns()["Case B"]
    import_pages.undo(client, report)
    assert not AlertSubscriber.objects.exists()
    assert import_pages.count(import_pages.confirm(client, page)) == {"new": 2}


def test_a_refusal_anywhere_in_the_file_wins(crew, client):
    client.force_login(crew.mayor)
    rows = (
        "Nom;Portable;Fixe;Courriel;Accord\nIda Neuve;0639980001;;ida@example.org;oui\nMme NEUVE Ida;639980001;;;non\n"
        "Luc Roy;;0465712001;;non\nEva Roy;0639980002;0465712001;;oui\nMme ROY Eva;0639980002;;;oui\n"
    )
    path = "/t/bron/alerts/subscribers/"
    page = client.post(path, {"do": "import", "have_agreed": "on", "list": io.BytesIO(rows.encode()), "preview": "1"})
    assert [each.display.detail[:14].split() for each in page.context["report"].select("new", "known")] == [
        ["06", "39", "98", "00", "02"]
    ] * 2
    report = import_pages.confirm(client, page).context["report"]
    assert list(AlertSubscriber.objects.values_list("name", "other_numbers")) == [("Eva Roy", [])]
    assert (report.counts["new"], len(import_pages.list_skipped(report)), import_pages.list_warnings(report)) == (
        1,
        3,
        import_pages.list_warnings(page.context["report"]),
    )


def test_namesakes_on_one_number_are_both_named(crew):
    rows = "M.;ROY;0465712001;88\nMme;ROY;0465712001;85\n;GIL;0465712002;90\n;GIL;0465712002;60\n"
    for _import in range(2):
        run_import(crew, f"Civilité;Nom;Votre numéro;Âge\n{rows}")
    assert {"M. ROY, Mme ROY", "GIL, GIL (2)"} <= set(AlertSubscriber.objects.values_list("name", flat=True))


def test_a_corrected_list_ends_what_is_refused_and_names_what_stays_subscribed(crew):
    header = "Nom;Portable;Fixe;Accord SMS;Remarques\n"
    run_import(crew, f"{header}Léa Roy;0639980001;0465712001;oui;\nZoé Gil;0639980002;;oui;\n")
    rows = "Léa Roy;0639980001;0465712001;non;\nZoé Gil;0639980092;;oui;a déménagé\nLuc Gay;0639980003;;oui;décédé\n"
    warnings = " ".join(" ".join(import_pages.list_warnings(run_import(crew, header + rows))).split())
    for words in ("abonnement avec 06 39 98 00 01", "fixe 04 65 71 20 01", "avec 06 39 98 00 02", "un départ", "décès"):
        assert words in warnings
    rows = "Zoé Gil;0639980092;;;\nLuc Gay;0639980003;;oui;STOP reçu le 12/11\n"
    assert "active pour 06 39 98 00 92" in " ".join(
        " ".join(import_pages.list_warnings(run_import(crew, header + rows))).split()
    )
    mobiles = AlertSubscriber.objects.filter(destination__startswith="+336").values_list("destination", flat=True)
    assert set(mobiles) == {"+33639980002", "+33639980092"}


def test_an_older_file_does_not_enrol_somebody_who_has_refused_since(crew):
    for answer, outcome in (("oui", "new"), ("non", "left_out"), ("oui", "left_out")):
        report = run_import(crew, f"Nom;Portable;Consentement\nHugo Blanc;0639980001;{answer}\n")
        assert [row.outcome for row in report.rows] == [outcome]
