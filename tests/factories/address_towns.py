"""Nantua and Trooz, with invented address bases that hold the usual traps."""

import tempfile
from pathlib import Path

from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from tests.factories import addresses, territories

BELGIUM = Place("BE", "Belgique", "country", "BE")
TROOZ = Place("BE-62122", "Trooz", "commune", "BE", within=("BE",), lat=50.57, lon=5.69, postal_codes=("4870",))
NANTUA = territories.commune("01269", "Nantua", "01130", 3400, 46.155, 5.61, ("FR",), radius=2500.0)
NEIGHBOUR = territories.commune("01265", "Montréal-la-Cluse", "01460", 3500, 46.18, 5.57, ("FR",))
# Name, hamlet, former commune, numbers, and the position of the first house.
NANTUA_STREETS = (
    ("Route du Col", "Le Haut", "", "1 3 5", 46.165, 5.62),
    ("Route du Col", "Les Rives", "", "1 3 5", 46.15, 5.6),
    ("Avenue des Tanneurs", "", "", "2 4 50", 46.15, 5.602),
    ("Rue des Tanneurs", "", "", "1 2 3", 46.165, 5.622),
    ("Rue Longue", "", "", "3", 46.165, 5.624),
    ("Rue Longue", "", "", "52", 46.15, 5.604),
    ("Rue du 8 Mai 1945", "", "", "8 45 60", 46.165, 5.626),
    ("Route de la Cluse", "", "", "1 2 3", 46.158, 5.61),
    ("Route de la Cluse", "", "Montval", "4 5 6", 46.158, 5.6106),
    ("Rue du Lavoir", "", "", "1 2 3 4 4bis", 46.16, 5.612),
    ("Rue du Four", "", "", "1 2 3", 46.161, 5.614),
    ("Rue du Moulin Neuf", "", "", "1 2", 46.162, 5.616),
    ("Rue Pierre et Marie Curie", "", "", "1 2", 46.163, 5.616),
    ("Chemin de la Côte", "", "", "1 2", 46.164, 5.616),
)
TROOZ_STREETS = ("Rue de la Fenderie", "Rue du Rivage", "Grand'Rue", "Rue de la Porte", "Sur les Heids")


def open_commune(*places):
    territories_actions.load_territories(places=places)
    return territories_actions.open_territory(territory=Territory.objects.get(code=places[-1].code))


def load_lines(lines):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "addresses.csv"
        path.write_text("\n".join([*lines, ""]), encoding="utf-8")
        return addresses_actions.load_addresses(paths=[path], may_lose_streets=True)


def load_nantua(streets=NANTUA_STREETS):
    lines = ["numero;rep;nom_voie;nom_ld;code_postal;code_insee;nom_commune;nom_ancienne_commune;lon;lat"]
    for name, hamlet, former, numbers, lat, lon in streets:
        for at, number in enumerate(numbers.split()):
            lines.append(f"{number};;{name};{hamlet};01130;01269;Nantua;{former};{lon + at * 0.0002};{lat}")
    return load_lines(lines)


def load_belgian(rows):
    """Take rows of `addresses.load`, and write them in the Belgian format."""
    lines = [
        f"0,0,{lat},{lon},1,,{number}{suffix},{code[3:]},,{name},,{postal_code},,,1,,{street},,BE-WAL,current"
        for number, suffix, street, postal_code, code, name, lat, lon in rows
    ]
    return load_lines([addresses.BEST_HEADER, *lines])


def nantua(*, has_base=True):
    place = open_commune(territories.FRANCE, NEIGHBOUR, NANTUA)
    if has_base:
        load_nantua()
    return Territory.objects.get(pk=place.pk)


def trooz():
    place = open_commune(BELGIUM, TROOZ)
    load_belgian(
        (number, "", street, "4870", TROOZ.code, "Trooz", 50.57 + at * 0.002, 5.688 + number * 0.0003)
        for at, street in enumerate(TROOZ_STREETS)
        for number in range(1, 9)
    )
    return Territory.objects.get(pk=place.pk)
