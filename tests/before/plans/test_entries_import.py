"""Importing a directory or an inventory from a spreadsheet: column guessing, dry run, no duplicates."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import translation

from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import EntryChange, Section
from boucle.before.town.enums import Content, Ownership
from boucle.before.town.importing import engine, publication
from boucle.before.town.importing.row_parser import ParsedRow, RowParser
from boucle.before.town.models import Equipment, Refuge, Role, Site
from boucle.foundation.files import Row
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from tests import scenes
from tests.before.plans.entries_import_helpers import import_entries, outcomes, run_import
from tests.factories import accounts, addresses, plan_entries, plans
from tests.foundation.files.workbooks import mark_xlsx, write_xlsx

DIRECTORY = (
    "Ordre;Fonction;Service;Nom;Portable;Courriel;Remarque\n"
    "2;Échevine;Commune;Anne Inventée;06 00 00 00 01;anne@exemple.fr;absente en août\n"
    "1;Bourgmestre;Commune;Bob Inventé;06 00 00 00 02;;\n"
    ";Standard;Hôpital;;;pas une adresse;\n"
    ";;Sans fonction;;;;\n"
    "3;bourgmestre;commune;Bob inventé;;;\n"
)
MEANS = (
    "Matériel,Type,Quantité,Propriété,Détenteur,Dépôt,Délai\n"
    "Groupe de 15 kVA,energy,2,own,Travaux,rue du Dépôt,40\n"
    "Tonne à eau,water,1,private,Ferme du Thier,,90\n"
    "Camion,fusée,1,own,Travaux,,\n"
)


def test_a_deputy_is_stored_in_the_language_of_the_site(db):
    section = plan_entries.section(Content.DIRECTORY)
    with translation.override("en"):
        run_import(section, "Fonction;Nom;Suppléant\nMaire;Anne Roy;Paul Gay")
    assert section.persons.get(stands_in_for__isnull=False).function.startswith("Supplé")


def test_columns_are_guessed_from_their_names() -> None:
    guessed = engine.guess_column_mapping(DIRECTORY.splitlines()[0].split(";"), "directory")
    assert list(guessed.values()) == [
        "rank", "function", "organisation", "contact_name", "contact_phone", "contact_email", "",
    ]  # fmt: skip
    guessed = engine.guess_column_mapping(MEANS.splitlines()[0].split(","), "means")
    assert list(guessed.values()) == ["name", "variety", "quantity", "ownership", "holder", "place", "minutes"]


def test_a_corrected_list_changes_phones_and_quantities(db: None) -> None:
    people, head = plan_entries.section(Content.DIRECTORY), "Fonction;Nom;Portable;Courriel\nMédecin;Claire Noël;"
    run_import(people, f"{head}06 39 98 00 01;claire@example.org")
    assert outcomes(run_import(people, f"{head}06 39 98 00 99;", is_dry_run=True)) == ["updated"]
    assert people.persons.get().contact.phone.endswith("01")
    run_import(people, f"{head}06 39 98 00 99;")
    contact = people.persons.get().contact
    assert (contact.phone[-2:], contact.email) == ("99", "claire@example.org")
    means = plan_entries.section(Content.MEANS)
    reports = [run_import(means, f"Nom;Quantité\nLits de camp;{count}") for count in (10, 4, 4)]
    assert [outcomes(each) for each in reports] == [["new"], ["updated"], ["known"]]
    assert Equipment.objects.get(section=means).quantity == 4


@scenes.scene
def section() -> Section:
    return plan_entries.section(Content.DIRECTORY)


def test_a_directory_is_imported_with_its_order_and_its_people(section: Section) -> None:
    report = run_import(section, DIRECTORY)
    assert outcomes(report) == ["new", "new", "left_out", "left_out", "known"]
    assert list(Role.objects.values_list("function", "rank")) == [("Bourgmestre", 1), ("Échevine", 2)]
    assert sorted(Contact.objects.values_list("name", flat=True)) == ["Anne Inventée", "Bob Inventé"]
    assert [row.sentence != "" for row in report.rows] == [False, False, True, True, True]
    assert EntryChange.objects.filter(verb="added").count() == 2


def test_an_unambiguous_address_is_geocoded_and_no_other_is_rejected(db: None) -> None:
    section = plan_entries.section(Content.REFUGES)
    town = section.plan.territory
    place = ("69500", town.code, town.name)
    addresses.load([
        ("3", "", "Rue de la République", *place, 45.7334, 4.9117),
        ("3", "", "Place de la République", *place, 45.735, 4.915),
    ])  # fmt: skip
    lines = "Nom;Adresse\nGymnase;3 r de la republique\nSalle;3 république\nÉcole;12 rue de nulle part\n"
    assert outcomes(run_import(section, lines)) == ["new"] * 3
    assert dict(Refuge.objects.values_list("name", "lat")) == {"Gymnase": 45.7334, "Salle": None, "École": None}


def test_a_reimport_creates_no_duplicates_and_a_dry_run_writes_nothing(section: Section) -> None:
    assert outcomes(run_import(section, DIRECTORY, is_dry_run=True)).count("new") == 2
    assert Role.objects.count() == 0
    run_import(section, DIRECTORY)
    assert outcomes(run_import(section, DIRECTORY)).count("new") == 0
    assert (Role.objects.count(), Contact.objects.count()) == (2, 2)


def test_means_are_imported_as_private_and_an_unknown_kind_is_guessed_by_name(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    report = run_import(section, MEANS)
    assert outcomes(report) == ["new"] * 3
    assert list(Equipment.objects.values_list("name", "ownership", "minutes", "is_open")) == [
        ("Groupe de 15 kVA", "own", 40, False),
        ("Tonne à eau", "private", 90, False),
        ("Camion", "own", None, False),
    ]
    assert report.rows[2].sentence == "Type\u00a0: «\u00a0transport\u00a0» est déduit des mots de la ligne, à vérifier."


def test_choices_are_parsed_from_everyday_labels() -> None:
    known = {"energy": ["électricité, chaleur", "electricity, heat"]}
    assert engine.find_choice("Electricité, chaleur", known) == "energy"
    assert engine.find_choice("ENERGY", known) == "energy"
    assert engine.find_choice("fusée", known) == ""


def test_a_column_may_be_chosen(section: Section) -> None:
    chosen = {"Qui": "function", "Où": ""}
    run_import(section, "Qui,Où\nPompiers,Liège\n", columns=chosen)
    assert list(Role.objects.values_list("function", "organisation")) == [("Pompiers", "")]


def test_an_unreadable_list_is_reported(section: Section) -> None:
    with pytest.raises(NotAllowedError, match="Indiquez la colonne qui contient"):
        run_import(section, "Qui,Où\nPompiers,Liège\n")
    with pytest.raises(NotAllowedError, match="que la ligne d’en-tête"):
        run_import(section, "Fonction,Service\n")
    with pytest.raises(NotAllowedError, match="2000"):
        run_import(section, "Fonction,Service\n" + "Pompiers,Liège\n" * 2001)
    with pytest.raises(ForbiddenError):
        import_entries(
            entry_set=SectionEntries(section),
            user=accounts.stranger(),
            file=io.BytesIO(DIRECTORY.encode()),
            is_dry_run=True,
        )


def test_the_page_previews_lets_columns_be_chosen_then_imports(section: Section) -> None:
    client = Client()
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    file = SimpleUploadedFile("annuaire.csv", DIRECTORY.encode("cp1252"))
    tried = client.post(address, {"file": file})
    assert (tried.status_code, Role.objects.count()) == (200, 0)
    text = DIRECTORY
    chosen = {f"column_{place}": target for place, target in enumerate(["", "function", "", "", "", "", ""])}
    again = client.post(address, {"text": text, "try": "1", **chosen})
    assert again.context["report"].saved_count == 3  # without names two lines say "Bourgmestre"
    assert client.post(address, {"text": text, "go": "1", **chosen}).status_code == 200
    assert Contact.objects.count() == 0
    assert sorted(Role.objects.values_list("function", flat=True)) == ["Bourgmestre", "Standard", "Échevine"]
    empty = client.post(address, {"pasted": " "})
    assert (empty.status_code, "Choisissez un fichier, ou collez une liste." in empty.content.decode()) == (422, True)


def test_cards_are_written_one_by_one(db: None) -> None:
    section = plan_entries.section(Content.CARDS)
    client = Client()
    client.force_login(plans.manager(section.plan))
    assert client.get(reverse("plans:entries_import", args=[section.contribution.reference])).status_code == 404


def test_means_without_numbers_or_kinds_are_all_imported(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    entered = (
        "matériel;type;quantité;propriété;détenteur\n"
        "Groupe électrogène 20 kVA;électricité, chauffage;2;;Service des travaux\n"
        "Pompe à eau;eau;;à la commune;Service des travaux\n"
    )
    untyped = (
        "Désignation;Quantité;Lieu;Propriétaire;Contact\n"
        "Groupe électrogène 5 kVA;1;Atelier municipal;commune;Léa PETIT\n"
        "Barrières Vauban;40;Atelier municipal;commune;Léa PETIT\n"
        "Tracteur avec benne;1;Ferme des Saules;GAEC des Saules;06 12 34 56 20\n"
        "Lits de camp;20;Salle des fêtes;commune;\n"
    )
    assert outcomes(run_import(section, entered)) == ["new"] * 2
    assert outcomes(run_import(section, untyped)) == ["new"] * 4
    assert list(Equipment.objects.order_by("position").values_list("variety", "quantity", "ownership")) == [
        ("energy", 2, "own"),
        ("water", None, "own"),
        ("energy", 1, "own"),
        ("sign", 40, "own"),
        ("machine", 1, "private"),
        ("lodging", 20, "own"),
    ]
    tractor = Equipment.objects.get(variety="machine")
    assert tractor.contact is not None and (tractor.contact.name, tractor.contact.phone) == ("", "06 12 34 56 20")


def test_stakes_are_recognised_by_their_everyday_names(db: None) -> None:
    section = plan_entries.section(Content.STAKES)
    report = run_import(
        section,
        "nom;type;adresse;personnes\nÉcole de Prayon;École;4 rue de l’École;180\nLes Tilleuls;EHPAD;12 rue A;64\n"
        "Les Écureuils;Crèche;1 place B;env. 30\nHome Saint-Joseph;Maison de repos;2 rue Haute;1.200\n",
    )
    assert list(Site.objects.order_by("position").values_list("variety", "people")) == [
        ("school", 180), ("care", 64), ("school", 30), ("care", 1200),
    ]  # fmt: skip
    assert [row.sentence for row in report.rows] == [
        "",
        "",
        "«\u00a0env. 30\u00a0» est lu comme 30.",
        "«\u00a01.200\u00a0» est lu comme 1200\u00a0: le signe entre les chiffres sépare les milliers.",
    ]


def test_a_doubtful_phone_number_is_noted_and_costs_no_row(db: None) -> None:
    text = "Fonction;Tél fixe;Portable\nMaire;04 65;voir sa fille\nGarde;0465710001/0465710002/0465710003;\n"
    report = run_import(plan_entries.section(Content.DIRECTORY), text)
    assert outcomes(report) == ["new"] * 2 and all("Vérifiez le numéro" in row.sentence for row in report.rows)
    assert {person.public_phone for person in Role.objects.all()} == {"04 65", "0465710001, 0465710002"}
    assert Contact.objects.get().phone == "voir sa fille"


def test_a_deputy_is_linked_by_name_and_an_unknown_principal_is_reported(section: Section) -> None:
    text = "Nom;Fonction;Remplace\nBéa Roux;Logistique;\nCarl Petit;Adjoint;ROUX Bea\nGil Morel;Police;Inconnu\n"
    for is_dry_run in (True, False):
        (note,) = run_import(section, text, is_dry_run=is_dry_run).notes
        assert "Police" in note and "Inconnu" in note and Role.objects.exists() is not is_dry_run
    assert Role.objects.get(function="Adjoint").stands_in_for.function == "Logistique"


def test_a_town_hall_directory_is_imported_with_names_numbers_and_deputies(section: Section) -> None:
    text = (
        "Fonction;Nom;Prénom;Tél fixe;Portable;E-mail;Suppléant de\n"
        "Maire;DURAND;Élise;04 74 35 00 01;06 12 34 56 01;maire@ex.fr;\n"
        "1er adjoint, sécurité;MARTIN;Paul;;06 12 34 56 02;;Maire\n"
        "Chef du centre de secours;;;18;;;\n"
    )
    assert outcomes(run_import(section, text)) == ["new"] * 3
    people = Role.objects.order_by("position").select_related("contact", "stands_in_for")
    assert [(str(one), one.public_phone, str(one.stands_in_for or "")) for one in people] == [
        ("Maire", "04 74 35 00 01", ""),
        ("1er adjoint, sécurité", "", "Maire"),
        ("Chef du centre de secours", "18", ""),
    ]
    assert [(one.contact.name, one.contact.phone) for one in people if one.contact] == [
        ("Élise DURAND", "06 12 34 56 01"),
        ("Paul MARTIN", "06 12 34 56 02"),
    ]


def test_a_workbook_is_imported_and_the_default_kind_can_be_chosen(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    client = Client()
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    rows = [["Matériel", "Quantité"], ["Groupe électrogène", 2], ["Bidule", None]]
    tried = client.post(address, {"file": SimpleUploadedFile("moyens.xlsx", write_xlsx({"Moyens": rows}))})
    assert (tried.context["report"].saved_count, tried.context["report"].default_type) == (2, "other")
    sent = {**tried.context["carried"], "go": "1", "column_0": "name", "column_1": "quantity", "variety": "people"}
    assert client.post(address, sent).status_code == 200
    assert list(Equipment.objects.order_by("position").values_list("name", "variety", "quantity")) == [
        ("Groupe électrogène", "energy", 2),
        ("Bidule", "people", None),
    ]


def test_a_workbook_with_several_worksheets_asks_which_to_read(client: Client, db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    book = write_xlsx({name: [["Matériel", "Quantité"], [name, 1]] for name in ("Pompe", "Tente")})
    asked = client.post(address, {"file": SimpleUploadedFile("moyens.xlsx", book)})
    preview = client.post(address, {**asked.context["carried"], "sheet": "Tente"})
    assert [row.display.title for row in preview.context["report"].rows] == ["Tente"]


def test_an_invalid_workbook_is_rejected_on_the_page(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    client = Client()
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    refused = client.post(address, {"file": SimpleUploadedFile("moyens.xlsx", b"PK\x03\x04rien")})
    assert (refused.status_code, "Ce classeur ne s’ouvre pas" in refused.content.decode()) == (422, True)


def test_a_deputy_column_adds_entries_and_numbers_beside_a_name_are_private(section: Section) -> None:
    text = (
        "Fonction;Nom;Téléphone;Suppléant;Bureau\n"
        "Maire;Anne Roy;06 39 98 00 01;Paul Gay (06 39 98 00 09);12\n"
        "Logistique;Luc Petit;06 39 98 00 03;ROY Anne;\n"
        "Préfecture;;01 99 00 00 20;-;\n"
    )
    assert run_import(section, text).unused_columns == ["Bureau"]
    assert [
        (
            one.rank,
            one.public_phone,
            one.contact and (one.contact.name, one.contact.phone),
            str(one.stands_in_for or ""),
        )
        for one in Role.objects.all()
    ] == [
        (1, "", ("Anne Roy", "06 39 98 00 01"), ""),
        (2, "", ("Luc Petit", "06 39 98 00 03"), ""),
        (None, "01 99 00 00 20", None, ""),
        (None, "", ("Paul Gay", "06 39 98 00 09"), "Maire"),
        (None, "", ("Anne Roy", "06 39 98 00 01"), "Logistique"),
    ]


def test_an_inventory_keeps_its_packs_and_remarks(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    text = "Matériel;Quantité;Observations\nBarrières;2 x 25;\nSacs de sable;3 lots de 50;\n"
    text += "Générateur;1;en panne, voir Paul\n"
    run_import(section, text)
    assert list(Equipment.objects.order_by("position").values_list("name", "variety", "quantity")) == [
        ("Barrières", "sign", 50),
        ("Sacs de sable", "sign", 150),
        ("Générateur · en panne", "energy", 1),
    ]
    again = run_import(section, text.replace("en panne", "réparé"))
    assert outcomes(again) == ["known"] * 3 and "réparé" in again.rows[2].sentence


def test_the_preview_reports_the_marks_of_a_workbook(client: Client, db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    client.force_login(plans.manager(section.plan))
    lines = [["Matériel", "Quantité"], ["Pompe", 1], ["Camion", 1], ["Tente", 1]]
    workbook = mark_xlsx(write_xlsx({"Moyens": lines}), hidden=[2], struck=3, commented=4)
    page = client.post(
        reverse("plans:entries_import", args=[section.contribution.reference]),
        {"file": SimpleUploadedFile("moyens.xlsx", workbook)},
    )
    assert len(page.context["report"].notes) == 3 and "Fermé" in page.text


def test_refuges_missing_from_a_new_version_are_named(db: None) -> None:
    section = plan_entries.section(Content.REFUGES)
    header = "Nom;N°;Rue;Accès;Observations\nFoyer;3;rue Haute;;\n"
    run_import(section, f"{header}Gymnase;;;clé sous le pot;\nSalle;;;;fermée pour travaux\n")
    assert list(Refuge.objects.values_list("address", "is_open")) == [("3 rue Haute", False), ("", False), ("", False)]
    assert "Gymnase ; Salle" in run_import(section, header).notes[0]
    assert not run_import(section, f"{header}Stade;;;;\nÉcole;;;;\n").notes


def test_units_in_cells_and_headers_are_respected(db: None) -> None:
    text = "Matériel;Quantité;Unité;Délai (heures)\nSel;5;tonnes;2\nCamion;2;;45 min\n"
    run_import(plan_entries.section(Content.MEANS), text)
    assert list(Equipment.objects.values_list("name", "quantity", "minutes")) == [
        ("Sel · 5 tonnes", None, 120),
        ("Camion", 2, 45),
    ]


def test_only_the_plans_own_commune_is_a_certain_owner() -> None:
    choices = {"ownership": {value: [str(label)] for value, label in Ownership.choices}}
    expected = {
        "Mairie": ("own", False),
        "Ville de Sommières": ("own", False),
        "Commune de Villevieille": ("pooled", True),
        "Communauté de communes": ("pooled", True),
        "Agriculteur de la commune": ("private", True),
    }
    for name in ("ownership", "holder"):
        parser = RowParser(Content.MEANS, {"Propriétaire": name}, [], choices, "", "Sommières")
        rows = {owner: ParsedRow({name: owner}) for owner in expected}
        for row in rows.values():
            parser.fill_ownership(row)
        assert {owner: (row.data["ownership"], bool(row.notes)) for owner, row in rows.items()} == expected


def test_a_secret_address_is_refused_publication_but_a_confidential_service_is_not() -> None:
    check = publication.PublicationCheck({"Lieu": "address"}, [], "FR")
    assert "adresse secrète" in check.find_file_refusal(Row(2, {"Lieu": "3 rue Haute (adresse secrète)"}))
    assert not check.find_file_refusal(Row(2, {"Lieu": "Salle d’écoute confidentielle"}))


def test_a_dated_quantity_pairs_an_immediate_delay_and_a_sold_vehicle_are_read(db: None) -> None:
    text = "Matériel;Quantité 2026;Quantité 2024;Délai;État\nTalkies;4 paires;1;immédiat;\nMinibus;1;2;;vendu\n"
    report = run_import(plan_entries.section(Content.MEANS), text)
    assert Equipment.objects.get(name="Talkies · 4 paires").minutes == 0
    assert Equipment.objects.get(name__startswith="Minibus").quantity == 1
    assert "sa place dans le plan" in report.rows[1].sentence


def test_a_home_number_with_a_remark_is_read_and_two_people_in_a_cell_are_reported(db: None) -> None:
    text = "Fonction;Nom;Domicile\nAccueil;Gus Hay / Ina Joz;04 65 71 00 01 (liste rouge)\n"
    report = run_import(plan_entries.section(Content.DIRECTORY), text)
    assert not report.unused_columns and "plusieurs personnes" in report.rows[0].sentence


def test_a_second_list_says_that_its_people_are_not_in_the_call_order(section: Section) -> None:
    run_import(section, "Fonction;Nom;Portable\nMaire;Anne Roy;06 39 98 00 01")
    assert "pas ajoutées à l’ordre" in str(
        run_import(section, "Fonction;Nom;Portable\nDGS;Luc Blanc;06 39 98 00 02").notes
    )


@pytest.mark.parametrize(
    ("cell", "stored"),
    [
        (
            "05 36 49 00 11 (bureau, du lundi au vendredi) / 05 36 49 00 12 (domicile, le soir et le week-end) / ",
            "0536490011, 0536490012, 0639980013",
        ),
        ("appeler le cabinet en journée sauf le mercredi " * 3, "0639980013"),
        ("ancien 06 39 98 00 09 à ne plus utiliser depuis son changement d’opérateur en mars dernier, ", "0639980013"),
    ],
)
def test_a_long_phone_cell_loses_its_comments_and_keeps_its_mobile(db, cell, stored):
    section = plan_entries.section(Content.DIRECTORY)
    run_import(section, f"Fonction;Nom;Téléphone\nMédecin;Eva Roy;{cell}portable 06 39 98 00 13")
    assert section.persons.get().contact.phone == stored


@pytest.mark.parametrize(
    ("cell", "shown", "doubts"),
    [
        ("Paul Gay (06 39 98 00 09)", "Paul Gay 06 39 98 00 09", []),
        ("1er adjoint", "1er adjoint", []),
        ("Luc Faux 06 39 98", "Luc Faux 06 39 98", ["Vérifiez"]),
        ("Jean Gay 0639980015 ou Marie Roy 0639980016", "Jean Gay ou Marie Roy 0639980015", ["plusieurs"]),
    ],
)
def test_the_preview_shows_a_deputy_with_its_doubts(db, cell, shown, doubts):
    section = plan_entries.section(Content.DIRECTORY)
    [row] = run_import(section, f"Fonction;Nom;Suppléant\nMaire;Anne Roy;{cell}", is_dry_run=True).rows
    assert shown in str(row)
    assert [word for word in ("Vérifiez", "plusieurs") if word in str(row)] == doubts


@pytest.mark.parametrize("cell", ["06 39 98 00 02 (portable)", "le soir : 06 39 98 00 02, ancien 06 39 98 00 09"])
def test_a_comment_on_a_deputys_number_is_not_part_of_their_name(db, cell):
    section = plan_entries.section(Content.DIRECTORY)
    run_import(section, f"Fonction;Nom;Suppléant;Téléphone suppléant\nMaire;Anne Roy;Paul Vidal;{cell}")
    contact = section.persons.get(stands_in_for__isnull=False).contact
    assert (contact.name, contact.phone) == ("Paul Vidal", "06 39 98 00 02")
