"""Small files of addresses in the columns of the national ones, about the small country of the tests."""

import tempfile
from collections.abc import Sequence
from pathlib import Path

from boucle.foundation.territories.addresses import actions as addresses_actions

BAN_HEADER = (
    "id;id_fantoir;numero;rep;nom_voie;code_postal;code_insee;nom_commune;code_insee_ancienne_commune;"
    "nom_ancienne_commune;x;y;lon;lat;type_position;alias;nom_ld;libelle_acheminement;nom_afnor;source_position;"
    "source_nom_voie;certification_commune;cad_parcelles"
)
BEST_HEADER = (
    "EPSG:3812_x,EPSG:3812_y,EPSG:4326_lat,EPSG:4326_lon,address_id,box_number,house_number,municipality_id,"
    "municipality_name_de,municipality_name_fr,municipality_name_nl,postcode,postname_fr,postname_nl,street_id,"
    "streetname_de,streetname_fr,streetname_nl,region_code,status"
)
Ban = tuple[str, str, str, str, str, str, float, float]  # number, suffix, street, postal code, commune, name, lat, lon

VILLEURBANNE = ("69100", "69266", "Villeurbanne")
LYON = ("69003", "69383", "Lyon 3e Arrondissement")
STREETS: Sequence[Ban] = (
    ("1", "", "Rue de la République", *VILLEURBANNE, 45.771, 4.881),
    ("3", "", "Rue de la République", *VILLEURBANNE, 45.772, 4.882),
    ("3", "bis", "Rue de la République", *VILLEURBANNE, 45.7721, 4.8822),
    ("5", "", "Place de la République", *VILLEURBANNE, 45.775, 4.885),
    ("12", "", "Avenue du Maréchal de Saxe", *VILLEURBANNE, 45.776, 4.886),
    ("8", "", "Rue du 8 Mai 1945", *VILLEURBANNE, 45.777, 4.887),
    ("10", "", "Rue Gambetta", *VILLEURBANNE, 45.778, 4.888),
    ("10", "", "Rue Gambetta", *LYON, 45.758, 4.855),
    ("4", "", "Rue du Lavoir", *LYON, 45.757, 4.851),
)


def ban_file(path: Path, rows: Sequence[Ban] = STREETS) -> Path:
    lines = [BAN_HEADER]
    for number, suffix, street, postal_code, commune, name, lat, lon in rows:
        lines.append(f"x;;{number};{suffix};{street};{postal_code};{commune};{name};;;0;0;{lon};{lat};entrée;;;;;;;1;")
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    return path


def load(rows: Sequence[Ban] = STREETS) -> None:
    """Loads them through the real loader."""
    with tempfile.TemporaryDirectory() as folder:
        addresses_actions.load_addresses(paths=[ban_file(Path(folder) / "adresses-69.csv", rows)])
