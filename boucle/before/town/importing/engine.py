"""Match the column headers and cell values of imported files to entry fields and choices."""

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import takewhile

from boucle.commons.imports import columns as vocabulary
from boucle.commons.imports.columns import Matcher, find_headers
from boucle.commons.opendata.engine import checks, column_content, synonyms
from boucle.foundation.files.engine.headers import is_private_header, normalize_header
from boucle.foundation.territories.engine import points

SITE_HEADERS = "site|batiment"
PEOPLE_WORDS = frozenset("effectif eleves residents enfants personnes occupants patients".split())
COUNT_WORDS = frozenset("nb nbr nbre nombre de du des d ou et".split())
SHIFTS = Matcher({"people": "effectif"}, [frozenset({"jour", "nuit", "max", "maximum", "total"})], repeated={"people"})
TYPE_HEADERS = "type|variete|categorie|nature|kind|famille|variety"
PHONE_HEADERS = f"{vocabulary.PHONE}|numero"  # generic headers, which do not say whose number it is
PHONE_WORDS = frozenset(vocabulary.PHONE_WORDS.split("|"))
OTHER_PHONE_WORDS = frozenset("suppleant suppleante remplacant conjoint fax".split())
IDENTIFIER_WORDS = frozenset(
    "n no num numero code id identifiant ref reference finess siret siren bce tva inami".split()
)
CALLED_WORDS = frozenset("appel astreinte urgence garde contact domicile".split())
DEPUTY_WORDS = frozenset("suppleant suppleante suppleants remplacant remplacante adjoint adjointe deputy".split())
DEPUTY_FIELDS = {"deputy_name": "deputy_phone", "second_deputy_name": "second_deputy_phone"}
FULL_PHONE_NUMBER = re.compile(r"(\+3[23]\s?|0)?[1-9]([\s./-]?\d){8}|0[1-9]([\s./-]?\d){7}")
NO_PHONE = re.compile(r"(sur )?liste rouge|neant|aucun|non|nc|non communique|inconnu|pas de \w+|")
DATED_QUANTITY = re.compile(r"(?:quantite|qte|nombre|nb|stock|quantity) (?:en )?(20\d\d)")
ADDRESS_FIELDS = ("address", "place")
TOWN_HEADERS = Matcher({"town": f"{vocabulary.POSTAL_CODE}|{vocabulary.COMMUNE}"})
POINT_TARGETS = ("lat", "lon", "point")
# The field that each target of a listing fills, if the content type has it.
LISTING_FIELDS = {
    "title": ("name",),
    "address": ADDRESS_FIELDS,
    **dict.fromkeys(POINT_TARGETS, ("point",)),
    "theme": ("variety",),
    "public_phone": ("contact_phone",),
    "public_email": ("contact_email",),
}
CONTACT_HEADERS = {
    "contact_first_name": vocabulary.FIRST_NAME,
    "contact_name": f"personne|{vocabulary.FULL_NAME}|titulaire|{vocabulary.CONTACT_NAME}"
    "|nom du responsable|nom du referent|gardien|detenteur des cles"
    "|directeur|directrice|directeur/trice|chef d'etablissement|gerant|exploitant|contact_name",
    "contact_phone": f"{vocabulary.PRIVATE_PHONE}|telephone portable|tel mobile"
    "|portable perso|portable personnel|tel perso|contact_phone",
    "contact_email": "|".join([*vocabulary.EMAIL_HEADERS, "contact_email"]),
}

# Accepted headers by content type and field, separated by "|". The first one found in the file is used.
HEADERS: Mapping[str, Mapping[str, str]] = {
    "stakes": {
        "name": f"enjeu|{vocabulary.PLACE_NAME}|{SITE_HEADERS}",
        "variety": TYPE_HEADERS,
        "address": vocabulary.ADDRESS,
        "point": vocabulary.POINT,
        "people": vocabulary.PEOPLE,
        "need": "besoin|besoins|need|priorite",
        **CONTACT_HEADERS,
    },
    "directory": {
        "function": f"fonction|function|role|poste|qualite|mission|{vocabulary.COUNCILLOR_FUNCTION}",
        "organisation": "organisation|organisme|service|structure|entite|organization",
        "discipline": "discipline",
        "rank": "ordre|rang|ordre d'alerte|ordre d'appel|priorite|rank|numero d'ordre|n°",
        "public_phone": f"telephone du service|standard|{vocabulary.LANDLINE}|tel mairie|tel bureau|fixe bureau"
        f"|telephone bureau|tel pro|telephone professionnel|public_phone|{PHONE_HEADERS}",
        "stands_in_for": "suppleant de|remplace|adjoint de|deputy of|stands in for",
        "deputy_name": "suppleant|suppleante|suppleant(e)|suppleants|nom du suppleant|remplacant|deputy"
        "|suppleant 1|remplacante",
        "deputy_phone": "telephone du suppleant|telephone suppleant|tel suppleant|tel du suppleant|portable suppleant"
        "|portable du suppleant|gsm suppleant|deputy phone|tel suppleant 1|telephone suppleant 1",
        "second_deputy_name": "suppleant 2|suppleante 2|remplacant 2|2e suppleant|2eme suppleant|second suppleant"
        "|deuxieme suppleant|nom du suppleant 2|deputy 2",
        "second_deputy_phone": "telephone suppleant 2|tel suppleant 2|portable suppleant 2|gsm suppleant 2",
        "on_call": "periodes d'astreinte|dates d'astreinte|periodes de garde|on call|on_call"
        "|periode d'astreinte|jours d'astreinte|astreinte|astreintes|garde|permanence",
        **CONTACT_HEADERS,
        "contact_name": f"{CONTACT_HEADERS['contact_name']}|{vocabulary.NAME}|{vocabulary.COUNCILLOR_NAME}",
        "contact_first_name": f"{vocabulary.FIRST_NAME}|{vocabulary.COUNCILLOR_FIRST_NAME}",
    },
    "means": {
        "name": f"materiel|moyen|equipement|{vocabulary.NAME}|designation|libelle|vehicule|vehicules|engin"
        f"|{vocabulary.PLACE_NAME}",
        "variety": TYPE_HEADERS,
        "quantity": f"{vocabulary.QUANTITY}|nombre disponible|quantite disponible|qte disponible"
        "|nombre total|quantite totale|qte totale",
        "ownership": "propriete|appartenance|statut|ownership",
        "holder": "detenteur|proprietaire|service|organisme|holder|fournisseur",
        "place": f"{vocabulary.ADDRESS}|site|depot|place|lieu de stockage|stockage|localisation|lieu de remisage",
        "point": vocabulary.POINT,
        "minutes": "minutes|delai|delai en minutes|delai (min)",
        "remark": "etat|condition|observations|observation|remarques|remarque|commentaires|commentaire|notes|remarks",
        **CONTACT_HEADERS,
    },
    "refuges": {
        "name": f"{vocabulary.NAME}|salle|{vocabulary.PLACE_NAME}|{SITE_HEADERS}",
        "address": vocabulary.ADDRESS,
        "point": vocabulary.POINT,
        "seats": f"places|places assises|capacite assis|capacite assise|seats|{vocabulary.CAPACITY}|accueil"
        "|nombre de personnes",
        "beds": "lits|couchages|capacite couchage|capacite couches|beds|lits de camp"
        "|hebergement|capacite d'hebergement|places d'hebergement|nombre de lits|nb lits|nb de lits",
        "hours_without_power": "autonomie|heures|autonomie en heures|hours|autonomie du groupe"
        "|autonomie du groupe electrogene|autonomie electrique|hours_without_power",
        "access": "acces|accessibilite|access|acces pmr|accessibilite pmr|accessible pmr|pmr",
        "is_offered": "propose aux autres communes|offered to the other communes|mutualise|mutualisable|is_offered",
        **CONTACT_HEADERS,
    },
}
MATCHERS = {
    content: Matcher(
        headers,
        repeated={"contact_phone", "remark"},
        public=() if content == "directory" else headers.keys() - CONTACT_HEADERS.keys(),
    )
    for content, headers in HEADERS.items()
}
# These columns are not fields, but help to find the header row.
PLACE_HEADERS = {"lat": vocabulary.LATITUDE, "lon": vocabulary.LONGITUDE, "commune": vocabulary.COMMUNE}
KNOWN_HEADERS = {content: Matcher({**headers, **PLACE_HEADERS}) for content, headers in HEADERS.items()}
ELECTED = vocabulary.Matcher(
    {
        "name": vocabulary.COUNCILLOR_NAME,
        "function": HEADERS["directory"]["function"],
        "since": vocabulary.COUNCILLOR_FUNCTION_START,
    }
)


def guess_column_mapping(columns: Sequence[str], content: str, rows: column_content.Rows = ()) -> dict[str, str]:
    """Map each column, in file order, to a field or "". A few fields, such as phones, take several columns."""
    found = _match_columns([each for each in columns if not vocabulary.is_former(each)], content, rows)
    return {column: found.get(column, "") for column in columns}


def _match_columns(columns: Sequence[str], content: str, rows: column_content.Rows) -> dict[str, str]:
    folded = {column: _list_words(column) for column in columns}
    fields_by_column = MATCHERS[content].match(columns)
    fields = set(fields_by_column.values())
    if "contact_name" in fields and "contact_phone" not in fields:
        # A phone number in a row that names a person is private, unless its header says otherwise.
        fields_by_column |= dict.fromkeys(find_headers(PHONE_HEADERS, fields_by_column), "contact_phone")
    for column in (each for each in columns if each not in fields_by_column):
        if folded[column] & PHONE_WORDS and not folded[column] & OTHER_PHONE_WORDS:
            fields_by_column[column] = "contact_phone"
        elif "astreinte" in folded[column] and "on_call" in HEADERS[content].keys() - fields_by_column.values():
            fields_by_column[column] = "on_call"
    if content == "directory" and "contact_name" in fields and "deputy_name" not in fields:
        # Without another column of names, “Adjoint” names the row's own person, a deputy mayor.
        fields_by_column |= dict.fromkeys(find_headers("adjoint|adjointe", columns), "deputy_name")
    if content == "refuges" and "name" not in fields:
        fields_by_column |= dict.fromkeys(find_headers("lieu", columns), "name")
    if content != "directory":
        fields_by_column = _complete_as_listings(fields_by_column, columns, content, rows)
    fields_by_column |= _find_address_parts(columns, fields_by_column)
    if "people" in HEADERS[content]:
        fields_by_column |= SHIFTS.match(columns)
    if "people" in HEADERS[content].keys() - fields_by_column.values():
        counts = [each for each in columns if (words := folded[each] - COUNT_WORDS) and words <= PEOPLE_WORDS]
        fields_by_column |= dict.fromkeys(counts[:1], "people")
    if "quantity" in HEADERS[content].keys() - fields:
        fields_by_column |= dict.fromkeys(_find_latest_quantity(columns), "quantity")
    if "quantity" in fields_by_column.values():
        fields_by_column |= dict.fromkeys(find_headers("unite", columns), "quantity")
    return fields_by_column


def _complete_as_listings(
    own: Mapping[str, str], columns: Sequence[str], content: str, rows: column_content.Rows
) -> dict[str, str]:
    """Fill the missing fields from the columns that an import of listings would use, so that one file serves both.

    Without rows to check the guesses against, only the point is looked for.
    """
    guessed = column_content.guess_mapping(columns, rows, synonyms.HEADERS if rows else POINT_TARGETS)
    guessed = {each: target for each, target in guessed.items() if not is_private_header(each)}
    guessed = {each: target for each, target in guessed.items() if target != "public_phone" or _names_phone(each)}
    axes = [each for each in guessed if guessed[each] in ("lat", "lon")]
    position = axes if len(axes) == 2 else [each for each in guessed if guessed[each] == "point"]
    guessed = {each: target for each, target in guessed.items() if each in position or target not in POINT_TARGETS}
    fields = {each: field for each, field in own.items() if field != "point" or not position}
    if "name" not in fields.values():  # “Lieu” is the name when another column gives the address
        fields = {each: field for each, field in fields.items() if guessed.get(each) != "title"}
    if "address" in guessed.values():  # a “location” may hold an identifier
        fields = {each: name for each, name in fields.items() if name not in ADDRESS_FIELDS or not is_code(each, rows)}
    candidates = [each for each in columns if fields.get(each, "address") in ADDRESS_FIELDS]
    located = [each for each in candidates if _holds_points(each, rows)]
    fields |= dict.fromkeys(located, "" if position and located != position else "point")
    if located:
        others = [each for each in columns if each not in fields]
        fields |= {each: name for each, name in MATCHERS[content].match(others).items() if name in ADDRESS_FIELDS}
    missing = HEADERS[content].keys() - fields.values()
    for column, target in guessed.items():
        for field in missing.intersection(LISTING_FIELDS.get(target, ())):
            fields.setdefault(column, field)
    return fields


def _holds_points(column: str, rows: column_content.Rows) -> bool:
    cells = [row[column] for row in rows if row.get(column)]
    return bool(cells) and all(map(points.parse_point, cells))


def _names_phone(column: str) -> bool:
    return bool(_list_words(column) & PHONE_WORDS or find_headers(PHONE_HEADERS, [column]))


def _is_identifier(column: str) -> bool:
    """A company's or a care home's number can look like a phone number. Its header says that it is "the number of"."""
    words = _list_words(column)
    return bool(words & IDENTIFIER_WORDS) and not _names_phone(column) and not words & CALLED_WORDS


def is_code(column: str, rows: column_content.Rows) -> bool:
    return checks.is_mostly(checks.MACHINE_TEXT.match, [row[column] for row in rows if row.get(column)])


def _find_latest_quantity(columns: Sequence[str]) -> list[str]:
    """Among columns such as “Quantité 2026”, return the one with the latest year, as a list of zero or one column."""
    years = {found[1]: each for each in columns if (found := DATED_QUANTITY.fullmatch(normalize_header(each)))}
    return [years[max(years)]] if years else []


def is_longitude(column: str) -> bool:
    return not _list_words(column).isdisjoint(vocabulary.LONGITUDE.split("|"))


def add_phone_columns(mapping: Mapping[str, str], samples: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Return the mapping, with unrecognised columns that hold only phone numbers mapped to a phone field.

    An identifier or a former number is never one.
    """
    unused = [each for each, field in mapping.items() if not field and not _list_words(each) & OTHER_PHONE_WORDS]
    unused = [each for each in unused if not (_is_identifier(each) or vocabulary.is_former(each))]
    found = [each for each in unused if _holds_phones(each, samples.get(each, ()))]
    return _reassign_deputy_phones({**mapping, **dict.fromkeys(found, "contact_phone")})


def _reassign_deputy_phones(mapping: Mapping[str, str]) -> dict[str, str]:
    """Stop a deputy's phone column from being read as the post holder's, as in `Titulaire;Tél;Suppléant;Tél`.

    The column is mapped to the deputy's phone field. It is left unmapped if that field is missing or already used.
    """
    result = dict(mapping)
    deputy_column = ""
    has_holder_phone = False
    for column, field in mapping.items():
        names_deputy = bool(_list_words(column) & DEPUTY_WORDS)
        if field not in ("contact_phone", "public_phone"):
            if field not in DEPUTY_FIELDS.values():
                deputy_column = column if names_deputy and field != "stands_in_for" else ""
        elif names_deputy or (deputy_column and has_holder_phone):
            phone_field = DEPUTY_FIELDS.get(mapping.get(deputy_column, ""), "")
            result[column] = "" if phone_field in result.values() else phone_field
        else:
            has_holder_phone = True
    return result


def _holds_phones(column: str, cells: Sequence[str]) -> bool:
    """Return whether every cell is a phone number, apart from those that say why there is none.

    Nine digits could also be a company number, so a leading 0 or +, or a “domicile” header, is required.
    """
    cells = [cell for cell in cells if not NO_PHONE.fullmatch(normalize_header(cell))]
    has_clue = any(cell.startswith(("0", "+")) or "domicile" in _list_words(column) for cell in cells)
    return has_clue and all(FULL_PHONE_NUMBER.fullmatch(cell.partition("(")[0].strip()) for cell in cells)


def _list_words(header: str) -> frozenset[str]:
    return frozenset(normalize_header(header).split())


def _find_address_parts(columns: Sequence[str], fields: Mapping[str, str]) -> dict[str, str]:
    """Map house number, postal code and town columns to the address field, if they adjoin the address column."""
    numbers = find_headers(vocabulary.HOUSE_NUMBER, columns)
    parts: dict[str, str] = {}
    for index, column in enumerate(columns):
        if fields.get(column) in ADDRESS_FIELDS:
            is_numbered = index > 1 and columns[index - 1] in numbers
            after = takewhile(TOWN_HEADERS.classify, columns[index + 1 :])
            parts |= dict.fromkeys([*columns[index - is_numbered : index], *after], fields[column])
    return parts


def find_choice(text: str, choices: Mapping[str, Sequence[str]]) -> str:
    """Return the choice whose value or alias matches the text, or "". `choices` maps values to aliases."""
    folded = normalize_header(text)
    return next((value for value, names in choices.items() if folded in map(normalize_header, [value, *names])), "")


def is_list_of_mayors(headers: Iterable[str]) -> bool:
    """The national register's file of mayors dates a function that it does not name."""
    return set(ELECTED.match(list(headers)).values()) == {"name", "since"}
