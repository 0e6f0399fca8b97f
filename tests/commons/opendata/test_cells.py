"""Parsing days, hours and phone numbers from French spreadsheet cells, and reporting the interpretation."""

from datetime import date

from boucle.commons.opendata.engine import cells, schedules
from boucle.during.initiatives import hours
from boucle.during.initiatives.models import Initiative
from boucle.foundation.files.cells import numbers
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import

HEADER = "nom;description;catégorie;commune;date de début;horaires;téléphone"
THIRD = date(2026, 12, 3)
EVERY_MORNING, WEEKDAYS = "09:00-12:00", "Mo-Fr 09:00-12:00"


def import_cells(bron: Territory, *cells: str) -> tuple[list[Initiative], list[str]]:
    rows = [f"Fiche {number};Un texte.;nourriture;Bron;{each}" for number, each in enumerate(cells, 1)]
    run = read(bron, "\n".join([HEADER, *rows]))
    assert run_import(run) == {"taken": len(cells)}
    return list(Initiative.objects.order_by("contribution__title")), list_row_messages(run)


def test_days_and_hours_are_read_as_one_writes_them(bron: Territory) -> None:
    fiches, output = import_cells(
        bron,
        "3-déc.-26;tous les jours 9h-12h;",
        "3 décembre 2026;du lundi au vendredi de 9h à 12h;",
        "jeudi 3 décembre 2026;Lundi 9h-12h / Mardi 14h-17h;",
        "03/12/26;7j/7 08:30-12:00;",
    )
    assert [(fiche.starts_on, fiche.hours) for fiche in fiches] == [
        (THIRD, EVERY_MORNING),
        (THIRD, WEEKDAYS),
        (THIRD, "Mo 09:00-12:00; Tu 14:00-17:00"),
        (THIRD, "08:30-12:00"),
    ]
    shown = ["lun-dim 09:00-12:00", "lun-ven 09:00-12:00", "lun 09:00-12:00; mar 14:00-17:00", "lun-dim 08:30-12:00"]
    assert output == [f"Horaires retenus\u00a0: {hours}." for hours in shown]


def test_the_interpretation_is_reported_on_its_row(bron: Territory) -> None:
    fiches, output = import_cells(bron, "46359;;", "déc-26;;", "dès maintenant;;", ";sur rendez-vous;")
    assert [fiche.starts_on for fiche in fiches] == [THIRD, date(2026, 12, 1), None, None]
    assert output == [
        "«\u00a046359\u00a0» est un jour compté par un tableur\u00a0: lu comme le 3 décembre 2026.",
        "«\u00a0déc-26\u00a0» ne donne pas de jour\u00a0: lu comme le 1 décembre 2026.",
        "«\u00a0dès maintenant\u00a0» n’est pas une date\u00a0: aucune n’est enregistrée.",
        "«\u00a0sur rendez-vous\u00a0» ne donne pas d’heures\u00a0: conservé comme remarque.",
    ]
    mark = hours.get_open_badge(fiches[3])
    assert mark is not None and (mark.css, mark.words) == ("soon", "Sur rendez-vous")
    assert fiches[3].spans.count() == 0, "whoever looks for what is open does not find it"


def test_a_row_whose_phone_is_not_a_number_is_imported_with_a_note(bron: Territory) -> None:
    fiches, output = import_cells(bron, ";;voir la mairie", ";;3114")
    assert [fiche.public_phone for fiche in fiches] == ["", "3114"] and "voir la mairie" in output[0]


def test_two_telephones_stay_two_and_get_their_zero_back(bron: Territory) -> None:
    fiches, _text = import_cells(bron, ";;04 74 00 00 01 / 06 00 00 00 01", ";;474000001")
    assert [fiche.public_phone for fiche in fiches] == ["04 74 00 00 01, 06 00 00 00 01", "04 74 00 00 01"]


def test_a_fractional_quantity_is_not_rounded() -> None:
    assert numbers.parse_quantity("2,5 t").is_unclear
    assert numbers.parse_quantity("2,0").value == 2


def test_a_reservation_after_a_yes_is_not_dropped() -> None:
    flags = cells.list_flag_columns(["Accord diffusion"])
    answers = ["oui (sauf le téléphone)", "oui (mail du 3 mai)"]
    assert [bool(cells.find_excluding_column({"Accord diffusion": each}, flags)) for each in answers] == [True, False]
    days = {"Lundi": "oui (sur RDV)", "Mardi": "9h-12h", "Jeudi": "non (sauf 1er du mois)"}
    hours = schedules.parse_hours(days, list(days), is_one_day=False).value or ""
    assert "sur RDV" in hours and "1er du mois" in hours
