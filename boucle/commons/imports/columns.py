"""The vocabulary of headers that all importers share, and the columns that an importer declares.

Headers are normalised, likeliest first, and separated by "|". An importer lists only those of its own subject.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from boucle.foundation import files

DAY = "date|jour|day"
HOUR = "heure|hour|time"
TEXT = "message|texte|text"
EVENT = "fait|evenement|quoi|what"
PLACE = "lieu|place|adresse|address|localisation|location|endroit|rue|quartier|commune|ville|city"
LINK = "lien|url|link|permalien|permalink|adresse web"

NAME = "nom|name"
FIRST_NAME = "prenom|prenoms|first name|firstname|voornaam|vorname|prenom du contact"
LAST_NAME = f"{NAME}|noms|nom de famille|last name|surname|naam|achternaam|nachname|patronyme"
FULL_NAME = "nom et prenom|nom prenom|prenom nom|prenom et nom|nom complet|full name"
PLACE_NAME = (
    f"nom du lieu|nom du site|nom du service|nom de l etablissement|intitule|{NAME}|denomination|libelle"
    "|nom de la structure|nom structure|raison sociale|enseigne|structure|etablissement|designation"
)
CONTACT_NAME = "nom du contact|contact|personne contact|personne a contacter|referent|responsable|interlocuteur"

STREET = "adresse|address|rue|adresse complete|adresse postale|numero et voie"
ADDRESS = f"{STREET}|voie|street|street name|street address|streetaddress|lieu|endroit|location|emplacement"
ADDRESS_WORDS = "adresse|address|rue|voie|street|adres|straat|strasse"  # anywhere in a header
HOUSE_NUMBER = "n|no|num|numero|nr|number"
POSTAL_CODE = "code postal|cp|postal code|postcode|zip|zip code|postalcode|addr postcode|codepostal"
COMMUNE_WORDS = "commune|ville|city|town|localite|village|gemeente|communes|villes"  # anywhere in a header
COMMUNE = f"{COMMUNE_WORDS}|nom commune|nom de la commune|municipality|municipalite|addr city|addresslocality"
COMMUNE_CODE = "code insee|insee|code commune|commune code insee"
POINT = (
    "coordonnees|point|geo|geo point|geo point 2d|coordonnees gps|gps|coordinates|position|geopoint|latlon"
    "|localisation gps"
)
LATITUDE = "lat|latitude|y|lat wgs84|y wgs84|latitude wgs84|bf latitude"
LONGITUDE = "lon|lng|long|longitude|x|lon wgs84|x wgs84|longitude wgs84|bf longitude"

CAPACITY = "capacite|capacity|capacite d accueil"
HEAD_COUNT = f"effectif|effectifs|{CAPACITY}|nombre de personnes|nombre d eleves|nombre de residents"
PEOPLE = f"personnes|people|{HEAD_COUNT}|eleves residents|eleves|residents"  # the bare nouns may also head names
QUANTITY = "quantite|nombre|qte|quantity|nb"

PHONE = "telephone|tel|phone|numero de telephone|num tel"  # these do not say whose number it is
LANDLINE = "telephone fixe|tel fixe|fixe"
PRIVATE_PHONE = "telephone prive|portable|mobile|telephone du contact|telephone contact|tel portable|gsm"
PHONE_WORDS = "telephone|tel|phone|telephones|portable|mobile|gsm"  # anywhere in a header
ANY_PHONE = rf"{PHONE_WORDS}|tel\d|telephonique|port|fixe|telefoon|telefon"  # a pattern, for lists of people
EMAIL = (
    "courriel|email|e mail|mail|mel|adresse courriel|adresse email|adresse e mail|adresse mail|adresse mel"
    "|adresse electronique"
)
EMAIL_HEADERS = (  # with those that belong to a person
    *EMAIL.split("|"),
    *(
        f"{word} {use}"
        for use in ("pro", "professionnel", "perso", "personnel")
        for word in ("mail", "email", "courriel", "mel")
    ),
)


@dataclass(frozen=True)
class Column:
    name: str
    label: Any  # lazy translation
    headers: str  # normalised, likeliest first, separated by "|"
    required: bool = False

    def find_headers(self, headers: Sequence[str]) -> list[str]:
        """Return those of a file's headers that may name this column, likeliest first."""
        folded = {header: files.normalize_header(header) for header in headers}
        return [header for name in self.headers.split("|") for header in headers if folded[header] == name]


def match_headers(columns: Sequence[Column], headers: Sequence[str], rows: Sequence[files.Row]) -> dict[str, str]:
    """Map each header to a column's name, or to "". A column takes its likeliest header that has values."""
    mapping = dict.fromkeys(headers, "")
    filled = {header for row in rows for header in row.cells}
    for column in columns:
        if free := [header for header in column.find_headers(headers) if not mapping[header]]:
            mapping[next((header for header in free if header in filled), free[0])] = column.name
    return mapping


def drop_copies(headers: Sequence[str], rows: Sequence[files.Row]) -> list[str]:
    """Return the headers whose column is neither empty nor a copy of an earlier one."""
    by_content: dict[tuple[str, ...], str] = {}
    for header in headers:
        if any(content := tuple(row.cells.get(header, "") for row in rows)):
            by_content.setdefault(content, header)
    return list(by_content.values())
