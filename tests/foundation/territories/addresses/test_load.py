"""`boucle addresses load`: the national files as they are published."""

import gzip
import zipfile
from collections.abc import Iterator
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from boucle.foundation.territories import actions
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.addresses import files, geocoder
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Street, StreetWord, StreetWordUse, Territory
from tests.factories import addresses, territories

pytestmark = pytest.mark.essential


@pytest.fixture(autouse=True)
def in_english() -> Iterator[None]:
    with translation.override("en"):
        yield


def run(*paths: Path) -> list[str]:
    out = StringIO()
    call_command("addresses", "load", *map(str, paths), stdout=out)
    return out.getvalue().splitlines()


def counts() -> tuple[int, int, int]:
    return Street.objects.count(), StreetWord.objects.count(), StreetWordUse.objects.count()


def test_a_file_is_loaded_and_loading_it_again_changes_nothing(db: None, tmp_path: Path) -> None:
    territories.load()
    path = addresses.ban_file(tmp_path / "adresses-69.csv")
    assert run(path) == ["Loaded: addresses 9, streets 7, communes 2."]
    before = counts()
    assert run(path) == ["Loaded: addresses 9, streets 7, communes 2."]
    assert counts() == before
    street = Street.objects.get(names="Rue de la République")
    assert (street.territory.code, street.postal_code, street.words) == ("69266", "69100", "rue republique")


def test_a_new_file_replaces_its_communes_and_leaves_the_others(db: None, tmp_path: Path) -> None:
    territories.load()
    addresses.load()
    addresses.load([("1", "", "Rue Neuve", *addresses.VILLEURBANNE, 45.77, 4.88)])
    names = Street.objects.order_by("names").values_list("names", flat=True)
    assert list(names) == ["Rue Gambetta", "Rue Neuve", "Rue du Lavoir"]
    assert set(StreetWord.objects.values_list("word", flat=True)) == {"gambetta", "neuve", "lavoir"}


def test_an_interrupted_load_leaves_what_was_there(db: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    territories.load()
    addresses.load()
    before = list(Street.objects.order_by("pk").values_list("pk", "names"))

    def stop(*_words: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(addresses_actions, "insert_words", stop)
    with pytest.raises(KeyboardInterrupt):
        addresses.load([("1", "", "Rue Neuve", *addresses.VILLEURBANNE, 45.77, 4.88)])
    assert list(Street.objects.order_by("pk").values_list("pk", "names")) == before


def test_a_load_invalidates_the_pages_of_its_communes(db: None, tmp_path: Path) -> None:
    home = territories.metropole()
    addresses.load()
    assert Territory.objects.get(pk=home.pk).revision > home.revision


def test_compressed_files_are_read_whatever_they_are_called(db: None, tmp_path: Path) -> None:
    territories.load()
    plain = addresses.ban_file(tmp_path / "plain.csv")
    packed = tmp_path / "adresses.txt"
    packed.write_bytes(gzip.compress(plain.read_bytes()))
    archive = tmp_path / "openaddress"
    with zipfile.ZipFile(archive, "w") as file:
        file.write(plain, "inside.csv")
    assert run(packed) == run(archive) == run(plain)


def test_two_spellings_in_a_file_are_one_street(db: None, tmp_path: Path) -> None:
    territories.load()
    here = addresses.VILLEURBANNE
    rows = [("1", "", "Av du Mal Foch", *here, 45.77, 4.88), ("2", "", "Avenue du Maréchal Foch", *here, 45.77, 4.88)]
    addresses.load(rows)
    assert [(street.names, street.numbers) for street in Street.objects.all()] == [
        ("Avenue du Maréchal Foch", "1,0,0 2,0,0")
    ]


def best_line(house: str, box: str, point: str, status: str = "current") -> str:
    commune = "21013,,Saint-Gilles,Sint-Gillis,1060,,"
    return f"0,0,{point},1,{box},{house},{commune},5,,Rue de la Victoire,Overwinningsstraat,BE-BRU,{status}"


def test_a_belgian_file_has_boxes_two_languages_and_houses_without_a_place(db: None, tmp_path: Path) -> None:
    actions.load_territories(places=[Place("BE", "Belgique", "country", "BE"), SAINT_GILLES, EUPEN])
    lines = [
        addresses.BEST_HEADER,
        best_line("2", "", "50.83,4.34"),
        best_line("2", "3", "50.83,4.34"),
        best_line("4", "", "0,0"),
        best_line("6", "", "50.8,4.3", "retired"),
        "0,0,50.63,6.03,5,,1,63023,Eupen,,,4700,,,9,Klosterstraße,,,BE-WAL,current",
    ]
    path = tmp_path / "best.csv"
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    assert run(path) == [
        "Loaded: addresses 2, streets 2, communes 2.",
        "1 address has no position in the file: it is found by its street.",
    ]
    for line in ("2 rue de la victoire", "Overwinningstraat 2 bus 3, 1060 Sint-Gillis"):
        answer = geocoder.geocode(line).only
        assert answer is not None
        assert (answer.lat, answer.lon, answer.is_exact) == (50.83, 4.34, True)
    german = geocoder.geocode("klosterstr. 1, 4700 eupen").only
    assert german is not None
    assert german.label == "1 Klosterstraße, 4700 Eupen"


SAINT_GILLES = Place("BE-21013", "Saint-Gilles", "commune", "BE", within=("BE",), lat=50.83, lon=4.34,
                     postal_codes=("1060",), other_names=("Sint-Gillis",))  # fmt: skip
EUPEN = Place("BE-63023", "Eupen", "commune", "BE", within=("BE",), lat=50.63, lon=6.03, postal_codes=("4700",))


def test_a_commune_that_merged_is_found_by_its_name(db: None, tmp_path: Path) -> None:
    territories.load()
    merged = ("01300", "01011", "Arbignieu")
    elsewhere = ("75001", "99999", "Atlantis")
    rows = [("1", "", "Rue du Lac", *merged, 45.72, 5.65), ("1", "", "Rue du Lac", *elsewhere, 45.72, 5.65)]
    assert run(addresses.ban_file(tmp_path / "old.csv", rows)) == [
        "Loaded: addresses 1, streets 1, communes 1.",
        "Arbignieu is now part of Arboys en Bugey: its addresses are there.",
        "1 address was skipped: its commune is unknown here (Atlantis).",
    ]
    answer = geocoder.geocode("1 rue du lac arbignieu").only
    assert answer is not None
    assert answer.label == "1 Rue du Lac, Arbignieu, 01300 Arboys en Bugey"


def test_named_places_come_in_a_file_of_their_own_and_leave_the_streets(db: None, tmp_path: Path) -> None:
    territories.load()
    addresses.load()
    path = tmp_path / "lieux-dits-69.csv"
    path.write_text(
        "id;nom_lieu_dit;code_postal;code_insee;nom_commune;code_insee_ancienne_commune;nom_ancienne_commune;x;y;lon;lat\n"
        "a;La Croix Blanche;69100;69266;Villeurbanne;;;0;0;4.88;45.77\n",
        encoding="utf-8",
    )
    run(path)
    run(path)
    assert Street.objects.filter(is_hamlet=True).count() == 1
    assert Street.objects.filter(is_hamlet=False).count() == 7


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        (None, "There is no file"),
        (b"", "is empty"),
        (b"name;town\nAnn;Lyon\n", "is not an address list"),
        (b"\x1f\x8b\x08\x00cut", "is corrupt or incomplete"),
        (b"PK\x03\x04cut", "is corrupt or incomplete"),
        (b"\x00\xff" * 9000, "is not an address list"),
    ],
)
def test_a_file_of_another_format_is_rejected_with_a_message(
    db: None, tmp_path: Path, content: bytes | None, sentence: str
) -> None:
    territories.load()
    addresses.load()
    before = counts()
    path = tmp_path / "given"
    if content is not None:
        path.write_bytes(content)
    with pytest.raises(CommandError, match=sentence):
        run(path)
    assert counts() == before


def test_a_file_that_ends_too_early_changes_nothing(db: None, tmp_path: Path) -> None:
    territories.load()
    plain = addresses.ban_file(tmp_path / "plain.csv", addresses.STREETS * 200)
    cut = tmp_path / "cut.csv.gz"
    cut.write_bytes(gzip.compress(plain.read_bytes())[:-60])
    with pytest.raises(CommandError, match="is corrupt or incomplete"):
        run(cut)
    assert not Street.objects.exists()


def test_a_plain_file_that_was_cut_changes_nothing(db: None, tmp_path: Path) -> None:
    territories.load()
    rows = [("1", "", f"Rue {name}ron", "69100", "69266", "Villeurbanne", 45.77, 4.88) for name in "ABCDEFGHIJKL"]
    path = addresses.ban_file(tmp_path / "adresses-69.csv", rows)
    run(path)
    lines = path.read_text().splitlines(keepends=True)
    path.write_text("".join(lines).rstrip())
    assert run(path) == ["Loaded: addresses 12, streets 12, communes 1."]
    for cut, message in (
        ("".join(lines)[: -len(lines[-1]) // 2], "incomplete"),
        ("".join(lines[:4]), "12 streets to 3"),
    ):
        path.write_text(cut)
        with pytest.raises(CommandError, match=message):
            run(path)
        assert Street.objects.count() == 12
    assert run(path, "--force") == ["Loaded: addresses 3, streets 3, communes 1."]


def test_the_file_of_another_place_is_rejected_with_a_message(db: None, tmp_path: Path) -> None:
    territories.load()
    rows = [("1", "", "Rue du Lac", "1201", "6621", "Genève", 46.2, 6.1)]
    with pytest.raises(CommandError, match="no commune of this file is known here"):
        run(addresses.ban_file(tmp_path / "geneva.csv", rows))


def test_a_list_saved_in_excel_keeps_its_accents(tmp_path: Path) -> None:
    path = tmp_path / "bal.csv"
    path.write_bytes(
        "commune_insee;commune_nom;voie_nom;numero;suffixe;long;lat\n69266;X;Allée des Chênes;1;;4.88;45.77\n".encode(
            "cp1252"
        )
    )
    _kind, rows = files.read_addresses(path)
    assert [row[4] for row in rows] == [("Allée des Chênes",)]


@pytest.mark.shared
def test_a_whole_commune_of_the_national_file_is_loaded(db: None) -> None:
    here = Place("93010", "Bondy", "commune", within=("FR",), lat=48.9, lon=2.48, postal_codes=("93140",))
    actions.load_territories(places=[Place("FR", "France", "country"), here])
    report = addresses_actions.load_addresses(paths=[SHARED / "adresses-bondy-ban/adresses-93010.csv"])
    assert (report.addresses, report.without_point) == (8411, 0)  # two stand under two spellings of their street


SHARED = Path(__file__).resolve().parents[5] / "shared/data"
