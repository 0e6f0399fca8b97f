"""Match the column headers and cell values of imported files to entry fields and choices."""

from collections.abc import Mapping, Sequence

from boucle.foundation.files.engine.layout import normalize_header

NAME_HEADERS = "nom|name|intitule|libelle|designation|denomination"
ADDRESS_HEADERS = "adresse|address|rue|lieu|emplacement"
POINT_HEADERS = "coordonnees|point|gps|coordinates|geo point"
PEOPLE_HEADERS = "personnes|people|effectif|capacite|nombre de personnes"
TYPE_HEADERS = "type|variete|categorie|nature|kind|famille"
PHONE_HEADERS = "telephone|tel|phone|numero"  # they do not say whose number it is
CONTACT_HEADERS = {
    "contact_first_name": "prenom|first name|prenom du contact",
    "contact_name": "nom du contact|contact|personne|nom et prenom|titulaire|responsable|nom prenom",
    "contact_phone": "portable|mobile|telephone prive|tel portable|telephone portable|tel mobile|telephone du contact"
    "|gsm|portable perso|portable personnel|tel perso",
    "contact_email": "courriel|email|e-mail|mail|adresse mail",
}

# Accepted headers by content type and field, separated by "|". The first one found in the file is used.
HEADERS: Mapping[str, Mapping[str, str]] = {
    "stakes": {
        "name": NAME_HEADERS,
        "variety": TYPE_HEADERS,
        "address": ADDRESS_HEADERS,
        "point": POINT_HEADERS,
        "people": PEOPLE_HEADERS,
        "need": "besoin|besoins|need|priorite",
        **CONTACT_HEADERS,
    },
    "directory": {
        "function": "fonction|function|role|poste|qualite|mission",
        "organisation": "organisation|organisme|service|structure|entite|organization",
        "discipline": "discipline",
        "rank": "ordre|rang|ordre d'alerte|ordre d'appel|priorite|rank|numero d'ordre|n°",
        "public_phone": "telephone du service|standard|telephone fixe|fixe|tel fixe|tel mairie|tel bureau"
        f"|telephone bureau|tel pro|telephone professionnel|{PHONE_HEADERS}",
        "stands_in_for": "suppleant de|remplace|adjoint de|deputy of|stands in for",
        "deputy_name": "suppleant|suppleante|suppleant(e)|suppleants|nom du suppleant|remplacant|deputy",
        "deputy_phone": "telephone du suppleant|telephone suppleant|tel suppleant|tel du suppleant|portable suppleant"
        "|portable du suppleant|gsm suppleant|deputy phone",
        "on_call": "periodes d'astreinte|dates d'astreinte|periodes de garde|on call|on_call"
        "|periode d'astreinte|jours d'astreinte|astreinte|astreintes|garde|permanence",
        **CONTACT_HEADERS,
        "contact_name": f"{CONTACT_HEADERS['contact_name']}|nom|name",
    },
    "means": {
        "name": f"materiel|moyen|equipement|{NAME_HEADERS}",
        "variety": TYPE_HEADERS,
        "quantity": "quantite|nombre|qte|quantity|nb",
        "ownership": "propriete|appartenance|statut|ownership",
        "holder": "detenteur|proprietaire|service|organisme|holder|fournisseur",
        "place": f"{ADDRESS_HEADERS}|site|depot|place|lieu de stockage|stockage|localisation|lieu de remisage",
        "point": POINT_HEADERS,
        "minutes": "minutes|delai|delai en minutes|delai (min)",
        "remark": "observations|observation|remarques|remarque|etat|commentaires|commentaire|notes|remarks|condition",
        **CONTACT_HEADERS,
    },
    "refuges": {
        "name": NAME_HEADERS,
        "address": ADDRESS_HEADERS,
        "point": POINT_HEADERS,
        "seats": "places|places assises|seats|capacite|accueil",
        "beds": "lits|couchages|beds|lits de camp",
        "hours_without_power": "autonomie|heures|autonomie en heures|hours",
        "access": "acces|accessibilite|access",
        **CONTACT_HEADERS,
    },
}


def guess_column_mapping(columns: Sequence[str], content: str) -> dict[str, str]:
    """Map each column, in file order, to a field or "". A field is used at most once."""
    folded = {column: normalize_header(column) for column in columns}
    fields_by_column: dict[str, str] = {}
    for field, headers in HEADERS[content].items():
        for header in headers.split("|"):
            column = next(
                (each for each in columns if folded[each] == normalize_header(header) and each not in fields_by_column),
                "",
            )
            if column:
                fields_by_column[column] = field
                break
    fields = set(fields_by_column.values())
    if "contact_name" in fields and "contact_phone" not in fields:
        # A number beside a name is private unless its header says otherwise.
        fields_by_column |= {column: "contact_phone" for column in fields_by_column if is_plain_phone_header(column)}
    return {column: fields_by_column.get(column, "") for column in columns}


def is_plain_phone_header(column: str) -> bool:
    return normalize_header(column) in PHONE_HEADERS.split("|")


def list_headers(content: str) -> list[str]:
    return [normalize_header(header) for headers in HEADERS[content].values() for header in headers.split("|")]


def find_choice(text: str, choices: Mapping[str, Sequence[str]]) -> str:
    """Return the choice whose value or alias matches the text, or "". `choices` maps values to aliases."""
    folded = normalize_header(text)
    return next((value for value, names in choices.items() if folded in map(normalize_header, [value, *names])), "")
