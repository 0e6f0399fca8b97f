"""Real-world inventory files: French labels, spreadsheet cells, workbooks."""

import io
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from boucle.before.dominos.engine import model, reading, reading_plan, run, tally
from boucle.before.dominos.enums import Kind
from boucle.before.dominos.files import actions as files_actions
from boucle.before.dominos.files import parser
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.models import Inventory, Schedule, Service
from boucle.before.dominos.runs import simulation
from boucle.foundation.files.cells import kinds
from tests import import_pages, scenes
from tests.factories import addresses, dominos, initiatives
from tests.foundation.files.workbooks import write_xlsx
from tests.html_forms import submit

pytestmark = pytest.mark.django_db

FRENCH = """identifiant;nom;type;personnes;vulnérabilité;redémarrage
e1;École de Prayon;école;180;enfants;0
h1;Résidence Les Tilleuls;maison de repos;64;personnes âgées;0
p1;Pompage de Ry;station de pompage;8.400;tout le monde;0,5
"""


@scenes.scene
def made() -> Inventory:
    return dominos.inventory()


def read(made: Inventory, services: str | bytes, needs: str = "", cuts: str = "") -> ParsedFiles:
    data = services if isinstance(services, bytes) else services.encode()
    others = (io.BytesIO(text.encode()) if text else None for text in (needs, cuts))
    return parser.parse_files(made, io.BytesIO(data) if data else None, next(others), "liste", next(others))


def figures(contents: ParsedFiles) -> list[tuple[object, ...]]:
    return [(one.kind, one.people, one.vulnerability, one.restart) for one in contents.services]


def list_problems(contents: ParsedFiles) -> list[tuple[int, str, bool]]:
    return [(problem.line, str(problem), problem.is_kept) for _file, problem in contents.problems]


READ = [("school", 180, "children", 0), ("care_home", 64, "elderly", 0), ("pump", 8400, "everybody", 30)]
THOUSANDS = "“8.400” is read as 8400: the sign between its digits marks thousands."


def test_french_headers_kinds_and_thousands_are_parsed_and_reported(made: Inventory) -> None:
    contents = read(made, FRENCH)
    assert figures(contents) == READ
    assert list_problems(contents) == [(4, THOUSANDS, True)]


def test_a_workbook_gives_the_same_services_as_a_csv(made: Inventory) -> None:
    rows = [line.split(";") for line in FRENCH.splitlines()]
    assert figures(read(made, write_xlsx({"Services": rows}))) == READ


def test_a_service_without_an_identifier_is_identified_by_its_name(made: Inventory) -> None:
    contents = read(made, "nom;type\nÉcole de Prayon;école\nPompage de Ry;pompage\n")
    assert [(one.code, one.kind) for one in contents.services] == [
        ("École de Prayon", "school"),
        ("Pompage de Ry", "pump"),
    ]


def test_an_unknown_kind_is_imported_as_private_and_reported(made: Inventory) -> None:
    contents = read(made, "id;type;personnes\nx;fusée;1\n")
    assert [(one.kind, one.is_open) for one in contents.services] == [(Kind.OTHER, False)]
    assert [(line, is_kept) for line, _text, is_kept in list_problems(contents)] == [(2, True)]


def test_an_export_can_be_reimported_after_a_spreadsheet_saved_it(made: Inventory) -> None:
    services = (
        "id;name;kind;people;restart;vital;lat;lon;open;source;date;confidence\n"
        "m;Antenne;mast;900;0:30;1;50,60668;5,6966;1;relevé;06/10/2026;declared\n"
        "f;Départ;feeder;0;0:00;0;;;0;relevé;06/10/2026;measured\n"
    )
    needs = (
        "service;supplier;gate;autonomy_min;autonomy;autonomy_max;failure;refill;date\n"
        "m;f;all;0:00;0:30;1:00;0,05;4:00;06/10/2026\n"
    )
    cuts = "event;day;season;service;from;to\nSoir;24/11/2026;Hiver;f;17:00;20:00\n"
    contents = read(made, services, needs, cuts)
    assert list_problems(contents) == []
    assert [(one.restart, one.is_vital, one.lat, one.lon, one.is_open) for one in contents.services] == [
        (30, True, 50.60668, 5.6966, True),
        (0, False, None, None, False),
    ]
    assert [source.dated_on for source in contents.sources.values()] == [date(2026, 10, 6)] * 2
    (need,) = contents.needs
    assert [need.fields[name] for name in ("low", "likely", "high", "failure", "refill")] == [0, 30, 60, 0.05, 240]
    (schedule,) = contents.schedules
    assert (schedule.day, [(cut.start, cut.end) for cut in schedule.cuts]) == (date(2026, 11, 24), [(1020, 1200)])


def test_a_schedule_with_only_a_header_is_reported(made: Inventory) -> None:
    header = "event,day,season,tranche,service,from,to\n"
    contents = read(made, "", cuts=header)
    assert (contents.error, list_problems(contents)) == ("", [(1, "This file contains no cuts.", True)])
    services, _lines = reading.parse_services(io.BytesIO(b"id,people\na,1\n"), [])
    plan = reading_plan.schedule(io.BytesIO(header.encode()), services)
    assert (len(plan.outages), [str(problem) for problem in plan.problems]) == (0, ["This file contains no cuts."])


def test_a_storm_during_a_rotation_counts_once_on_the_page_and_by_the_command(made: Inventory) -> None:
    services, needs = "id,people,tranche\nf1,100,A\nf2,300,A\n", "service,supplier\n"
    cuts = "event,day,service,tranche,from,to\nSoir,2026-12-07,f1,,18,24\nSoir,2026-12-07,,A,18:30,20\n"
    territory = reading.territory(io.BytesIO(services.encode()), io.BytesIO(needs.encode()))
    plan = reading_plan.schedule(io.BytesIO(cuts.encode()), territory.services)
    town = model.compile(territory.services, territory.dependencies)
    assert tally.tally(town, run.run(town, plan.outages, 48 * 60)).total == 100 * 6 + 300 * 1.5
    assert [problem.values for problem in plan.problems] == [{"names": "day"}]  # the command reads no calendar
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, services, cuts=cuts))
    assert simulation.run_schedule(Schedule.objects.get(), is_whole=True).tally.total == 1050


def test_every_kind_is_recognised_by_its_french_name() -> None:
    labels = {kind.value: str(kind.label) for kind in Kind}
    assert {code: kinds.find_kind(label, reading.KIND_SYNONYMS) for code, label in labels.items()} == {
        code: code for code in labels
    }


def test_a_workbook_is_imported_on_the_page(made: Inventory, client: Client) -> None:
    client.force_login(dominos.manager(made))
    rows = [line.split(";") for line in FRENCH.splitlines()]
    file = SimpleUploadedFile("services.xlsx", write_xlsx({"Services": rows}))
    checked = client.post(reverse("dominos:import", args=[made.slug]), {"services": file})["Location"]
    page = client.get(checked).text
    assert "sépare les milliers" in page and "desservies 8400, redémarrage 30" in page
    client.post(checked)
    people = Service.objects.order_by("code").values_list("code", "people")
    assert list(people) == [
        ("e1", 180),
        ("h1", 64),
        ("p1", 8400),
    ]


def test_an_unambiguous_address_is_geocoded_to_its_point_and_commune() -> None:
    inventory = dominos.inventory(initiatives.metropole())
    addresses.load()
    contents = read(
        inventory,
        "nom;type;adresse;code postal;latitude;longitude\n"
        "École;école;3 r. de la republique;69100;;\n"
        "Pompage;pompage;10 rue gambetta;;;\n"
        "Antenne;antenne;3 rue de la République;;45,7;4,8\n",
    )
    points = [(one.name, one.lat, one.lon, one.place.name if one.place else "") for one in contents.services]
    assert points == [("École", 45.772, 4.882, "Villeurbanne"), ("Pompage", None, None, ""), ("Antenne", 45.7, 4.8, "")]
    unsure = "“10 rue gambetta” does not match one definite address: the service has no point on the map."
    assert list_problems(contents) == [(3, unsure, True)]


def test_a_service_marked_confidential_is_private(made: Inventory) -> None:
    contents = read(made, "Nom;Type;Confidentiel;Note\nA;école;oui;\nB;école;non;\nC;école;;ne pas diffuser\n")
    assert [service.is_open for service in contents.services] == [False, True, False]
    assert sorted(line for line, _sentence, _is_kept in list_problems(contents)) == [1, 2, 4]


def test_fractions_and_ranges_of_durations_are_read_and_reported(made: Inventory) -> None:
    needs = "service;dépend de;Autonomie (h)\na;b;1/2 journée\nc;a;4 à 6\nb;c;longue\n"
    contents = read(made, "id;redémarrage\na;30 min à 1 h\nb;1 jour et 2 h\nc;\n", needs)
    assert [each.restart for each in contents.services] == [60, 26 * 60, 0]
    assert [each.fields["likely"] for each in contents.needs] == [720, 240]
    assert list_problems(contents) == [
        (2, "“30 min à 1 h” is a range: its prudent end, 1 h, is used.", True),
        (2, "“1/2 journée” is read as 12 h.", True),
        (3, "“4 à 6” is a range: its prudent end, 4 h, is used.", True),
        (4, "“longue” is not a number of hours, 0 or more, in the column “Autonomie (h)”.", False),
    ]


def test_a_corrected_row_warns_about_the_one_that_stays(made: Inventory) -> None:
    needs, cuts = "service;supplier\na;", "event;day;service;from;to\nSoir;24/11/2026;b;"
    first = read(made, "id;nom\na;École\nb;Poste\nc;Forage\n", f"{needs}b", f"{cuts}8:00;10:00")
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=first)
    assert list_problems(read(made, "", f"{needs}b\na;c", f"{cuts}8:00;10:00")) == []
    services = f"id;nom;vital;adresse\nd;École;;\ne;{'x' * 121};;\nf;Puits;parfois;\ng;Relais;;1 rue Haute\n"
    problems = list_problems(read(made, services, f"{needs}c", f"{cuts}18:00;20:00"))
    expected = ("too long", "no addresses", "already exists", "neither yes nor no", "depends on “b”", "(08:00–10:00)")
    assert [words in text and is_kept for words, (_line, text, is_kept) in zip(expected, problems, strict=True)] == [
        True
    ] * 6


def test_decimal_hours_that_look_like_minutes_are_reported(made: Inventory) -> None:
    contents = read(made, "identifiant;redémarrage\na;2.30\nb;2.5\n")
    [(line, message, is_kept)] = list_problems(contents)
    assert (line, "2 h 18" in message, is_kept) == (2, True, True)


def test_an_empty_cell_keeps_the_stored_value(made: Inventory) -> None:
    header = "Nom;Type;Personnes;Tranche\n"
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, f"{header}Sud;EHPAD;82;B"))
    contents = read(made, f"{header}Sud;;;C")
    assert [(one.kind, one.people, one.tranche) for one in contents.services] == [(Kind.CARE_HOME, 82, "C")]
    assert any("nombre de personnes" in str(problem) for _file, problem in contents.problems)


def test_an_empty_autonomy_keeps_the_stored_one(made: Inventory) -> None:
    needs = "Service;Fournisseur;Autonomie\ne1;p1;"
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, FRENCH, f"{needs}3 h"))
    contents = read(made, "", needs)
    assert contents.needs[0].fields["likely"] == 180 and "keeps its stored figures" in str(contents.problems)
    assert read(made, "", f"{needs}0").needs[0].fields["likely"] == 0


def test_sectors_a_date_column_and_figures_without_a_confidence(made: Inventory) -> None:
    services = (
        "Nom;Type\nPoste Nord;électricité\nChâteau d’eau;eau\nEHPAD Joly;santé\nAntenne Sud;télécom\nLe Clos;santé"
    )
    needs = "Service;Dépend de;Autonomie (h)\nEHPAD Joly;Poste Nord;2"
    contents = read(made, services, needs, "Événement;Date;Service;Début;Fin\nEssai;12/01/2027;Poste Nord;18h;20h")
    assert [one.kind for one in contents.services] == ["substation", "reservoir", "care_home", "mast", "other"]
    assert contents.services[2].is_vital and not any(one.is_open for one in contents.services)
    assert contents.needs[0].source.confidence == "assumed" and contents.schedules[0].day == date(2027, 1, 12)


def test_an_undo_keeps_an_edited_dependency_with_both_its_services(client, made) -> None:
    client.force_login(dominos.manager(made))
    sent = {
        "services": SimpleUploadedFile("s.csv", b"Nom;Type\na;other\nb;other\nc;other"),
        "needs": SimpleUploadedFile("d.csv", b"Service;Fournisseur\na;b"),
    }
    page = client.post(client.post(reverse("dominos:import", args=[made.slug]), sent)["Location"])
    made.services.get(code="a").needs.update(group="pompes")
    assert sorted(import_pages.undo(client, page).context["names"]) == ["a", "b"]
    assert made.services.count() == 2 and made.services.get(code="a").needs.exists()


def test_each_file_has_its_worksheet_and_columns_and_the_import_is_undone(client, made) -> None:
    client.force_login(dominos.manager(made))
    services = [["Nom", "Type", "Foule"], ["a", "other", 7], ["b", "other", 9]]
    book = write_xlsx({"S": services, "D": [["Service", "Fournisseur"], ["a", "b"]]})
    sent = {name: SimpleUploadedFile("a.xlsx", book) for name in ("services", "needs")}
    sent["cuts"] = SimpleUploadedFile("c.csv", b"event,day,service,from,to\nSoir,2026-12-07,a,17:00,19:00")
    page = submit(client, reverse("dominos:import", args=[made.slug]), follow=True, **sent)
    page = submit(client, page, **{"services-sheet": "S", "needs-sheet": "D", "preview": "1"})
    page = submit(client, page, "Confirmer l’import", **{"services-column_2": "people"})
    assert import_pages.count(page) == {"new": 4} and made.services.get(code="b").people == 9
    import_pages.undo(client, page)
    assert not made.services.exists() and not made.schedules.exists()
