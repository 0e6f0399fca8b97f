"""Classify the columns of an imported list of people, from their headers and first cells, and read its titles."""

import re
from collections.abc import Callable, Container, Mapping, Sequence

from django.utils.translation import gettext_lazy

from boucle.commons.imports import columns as vocabulary
from boucle.foundation import files
from boucle.foundation.core import person_names, text

THIRD_PARTY = re.compile(
    r"prevenir|urgence|referent|medecin|tut(eur|rice)|voisin|aidant|proche|confiance|\blien\b|infirmi"
    r"|\b(aides?|soins?|repas) (a domicile|menagere)|auxiliaire|emergency|^contact (pre)?nom"
    r"|curat(eur|rice)|pharmaci|\bkine|docteur|\bfils\b|(?<!jeune )\bfille\b"
)
EMERGENCY_CONTACT = re.compile(r"prevenir|urgence|emergency|^contact")
NUMBERED_CONTACT = re.compile(r"contact\W*(n\w?\W*)?\d")
NAMES_CONTACT = re.compile(r"prevenir|urgence|emergency|personne a contacter")  # the header needs no prefix
# The first pattern that matches a folded header gives the role of its column.
COLUMN_ROLES = {
    "other": r"prevenir|urgence|referent|medecin|tut(eur|rice|elle)|voisin|aidant|proche|infirmi|confiance|\bfille\b"
    r"|\bfils\b|enfant|conjoint|(?<!nom de )famille|(nom|tel|telephone|prenom|adresse) (du )?contact"
    r"|contact (name|phone|nom|prenom)|\b(aides?|soins?|repas|visites?) a domicile"
    r"|emergency|\bkin\b|mail|courriel|naissance|dossier|secu|acces|digicode|mobilite|service|organisme"
    rf"|electronique|\bmel\b|{vocabulary.FORMER}|curat(eur|rice)|pharmaci|\bkine|docteur|employeur",
    "phone": rf"\b({vocabulary.ANY_PHONE})\b",
    "number": rf"^({vocabulary.HOUSE_NUMBER})( de| dans la)?( maison| rue| voie| voirie)?$"
    r"|^(huis|haus)(nummer|nr)$",
    "flat": r"^(n |no |numero )?(de |d )?(bte|boite|bus|app?t|appart|appartement|etage|bat|batiment|esc|escalier|porte"
    r"|chambre|complement( d adresse)?)$",
    "street": rf"adres|address|\b({vocabulary.ADDRESS_WORDS}|domicile|lieu dit|hameau)\b",
    "full_name": rf"\bnoms?\b.*\bprenoms?\b|\bprenoms?\b.*\bnoms?\b|{vocabulary.FULL_NAME}",
    "first_name": rf"\b({vocabulary.FIRST_NAME})\b",
    "town": rf"\b({vocabulary.COMMUNE}|{vocabulary.POSTAL_CODE})\b",
    "last_name": rf"\b({vocabulary.LAST_NAME})\b"
    r"|^(personne|beneficiaire|identite|usager|administre|habitant|resident|inscrit)s?( concernee?s?)?$",
    "remarks": r"^(remarque|note|observation|commentaire|a savoir|remark|comment)s?$",
    "unlabelled": r"^(\d*|contact|coordonnees)$",
}
MATCHER = vocabulary.Matcher(patterns=COLUMN_ROLES, reads_brackets=True)
NAME_ROLES = frozenset({"full_name", "first_name", "last_name"})
DETAIL_ROLES = frozenset({"phone", "number", "flat", "street", "town"})
CONSENT = re.compile(r"\b(accord|consent|souhait|voulez|desirez|accept|autoris|recevoir|opt in|rgpd)")
EMAIL_COLUMN = re.compile(r"mail|courriel|^mel|electronique")
CALL_COLUMN = re.compile(rf"\b(appel\w*|vocale?|telephon\w+|fixe|{vocabulary.PHONE_WORDS})\b")
SMS_COLUMN = re.compile(r"\b(sms|textos?)\b")
ADDRESS_LINE = re.compile(r"\b(\d|suite|ligne|complement|rue|voie|lieu dit|hameau|street)\b|adresse\d")
NOT_A_NAME = re.compile(r"civilite|titre|sexe|quartier|secteur|zone|tournee|langue|sante|etat|situation|statut|alerte")
TITLE_COLUMN = re.compile(r"civilite|civ|titre|title|sexe?|genre|gender|geslacht|h f|m f|m mme")
NUMBER_COLUMN = re.compile(r"((votre|son|leur) )?(numero|num|no|n)( d appel| a appeler| a joindre)?")
SEXES = {
    **dict.fromkeys(("h", "homme", "masculin", "male", "man"), "m"),
    **dict.fromkeys(("f", "femme", "feminin", "female", "v", "vrouw"), "mme"),
}
ROLE_LABELS = {
    **dict.fromkeys(NAME_ROLES, gettext_lazy("the person’s name")),
    **dict.fromkeys(DETAIL_ROLES, gettext_lazy("their address")),
    "phone": gettext_lazy("their phone number"),
    "third_party": gettext_lazy("somebody else’s details, kept in the remarks"),
    "ignored": gettext_lazy("left out"),
    "unlabelled": gettext_lazy("phone numbers or remarks"),
}


class KnownHeaders:
    """A container of the headers that help `files.read_table` to find the header row."""

    def __contains__(self, header: object) -> bool:
        return classify_header(str(header)) in ("phone", *NAME_ROLES) or header in ("adresse", "rue", "observations")


def classify_header(header: str) -> str:
    role = MATCHER.classify(header) or "other"
    if role in ("other", "phone"):
        return role
    # A consent question such as “Souhaitez-vous les alertes de la commune ?” is not a town column.
    before = re.split(COLUMN_ROLES[role], " ".join(text.tokenize(header)))[0]
    return "other" if CONSENT.search(before) else role


def classify_columns(columns: Sequence[str]) -> dict[str, str]:
    """Map each column to its role: a key of COLUMN_ROLES, or "third_party" if it describes somebody else.

    A third party is typically the emergency contact. These columns get the role "third_party":
    - A second name column.
    - A "Nom" or "Tél." column that is repeated after a header such as "Personne à prévenir".
    - Every later name, phone and address column, if the second name column follows a phone or street column.
    """
    roles: dict[str, str] = {}
    taken: set[str] = set()  # roles that now describe a third party
    for column in columns:
        role = classify_header(column)
        seen = set(roles.values())
        is_second_name = role in NAME_ROLES and bool(seen & {role, "full_name"})
        if is_second_name and seen & {"phone", "street"}:
            taken |= NAME_ROLES | DETAIL_ROLES
        elif is_second_name or THIRD_PARTY.search(text.fold(column)):
            taken |= seen & (NAME_ROLES | DETAIL_ROLES) | ({role} & NAME_ROLES if is_second_name else set())
        is_repeated = files.normalize_header(column) in map(files.normalize_header, roles)
        is_their_email = EMAIL_COLUMN.search(text.fold(column)) and taken and (is_repeated or taken >= DETAIL_ROLES)
        roles[column] = "third_party" if role in taken or is_their_email else role
    return roles


def find_third_party(column: str, headers: Sequence[str]) -> str:
    """Return the header that says whom a column is about, such as “Médecin” for the “Tél.” column after it.

    Return "" if the column is about the emergency contact, or if no header names anybody.
    """
    folded = ((each, text.fold(each)) for each in reversed(headers[: headers.index(column) + 1]))
    for header, name in folded:
        if NUMBERED_CONTACT.fullmatch(name):
            return header
        if THIRD_PARTY.search(name) and not name.startswith("lien"):
            return "" if EMERGENCY_CONTACT.search(name) else header
    return ""


def is_second_address(column: str, cell: str, first: str) -> bool:
    """Return whether a cell is another address, rather than a further line of the address `first`."""
    is_numbered = all(re.match(r"\d{1,3}\b.*[^\W\d_]{3}", each) for each in (first, cell))
    header = " ".join(text.tokenize(column))
    return is_numbered or (header not in ("adresse", "address") and not ADDRESS_LINE.search(header))


def guess_name_column(
    roles: Mapping[str, str], rows: Sequence[Mapping[str, str]], chosen: Container[str]
) -> dict[str, str]:
    """Return `roles` (column → kind of data), with a guessed name column if there is none.

    The guess is a column with an unknown header, such as "Foyer", whose cells look like names. Columns in `chosen` are
    never changed, because the user set their role.
    """
    if {"full_name", "last_name"} & set(roles.values()):
        return dict(roles)
    counts: dict[str, int] = {}
    for index, column in enumerate(roles):
        before = list(roles.values())[:index]
        if counts and DETAIL_ROLES.intersection(before):
            break
        cells = [row[column] for row in rows if row.get(column)]
        names = [cell for cell in cells if not re.search(r"\d|@", cell) and (cell[0].isupper() or not index)]
        is_apart = "first_name" in before and before[-1] != "first_name"
        if column not in chosen and _is_unknown_header(column) and 2 * len(names) > len(cells) and not is_apart:
            counts[column] = len(set(names))
    return {**roles, max(counts, key=counts.__getitem__): "last_name"} if counts else dict(roles)


def guess_phone_columns(
    roles: Mapping[str, str], rows: Sequence[Mapping[str, str]], chosen: Container[str], is_phone: Callable[[str], bool]
) -> dict[str, str]:
    """Return `roles` (column → kind of data), with the role "phone" for unknown columns full of phone numbers.

    Leave a column unchanged in any of these cases:
    - The column is in `chosen`, which means that the user set its role.
    - The column follows one about a third party, so the numbers may belong to that person.
    - There is already a phone column, and this column's header is not a word such as “Numéro”.
    """
    guessed = dict(roles)
    for column, role in roles.items():
        folded = " ".join(text.tokenize(column))
        if role == "third_party" or THIRD_PARTY.search(folded):
            break
        cells = [row[column] for row in rows if row.get(column)]
        is_free = role == "other" and column not in chosen and _is_unknown_header(column) and "fax" not in folded
        is_own = "phone" not in guessed.values() or NUMBER_COLUMN.fullmatch(folded)
        if is_free and is_own and 3 * sum(map(is_phone, cells)) > 2 * len(cells):
            guessed[column] = "phone"
    return guessed


def parse_title(cell: str) -> str:
    """Convert a cell that gives a title or a sex to “M.” or “Mme”. Return "" for any other cell."""
    return {"m": "M.", "mme": "Mme"}.get((person_names.SEXES | SEXES).get(" ".join(text.tokenize(cell)), ""), "")


def add_title(name: str, cell: str) -> str:
    """Prefix a bare surname with the title (M., Mme) that `cell` gives, so that spouses can be told apart."""
    spelt = person_names.Name(name)
    lacks_title = name and spelt.is_bare_surname and not spelt.sexes
    return f"{parse_title(cell)} {name}".strip() if lacks_title else name


def _is_unknown_header(column: str) -> bool:
    folded = " ".join(text.tokenize(column))
    is_known = MATCHER.classify(column) or any(each.search(folded) for each in (THIRD_PARTY, CONSENT, NOT_A_NAME))
    return folded in ("famille", "familles", "contact") or not is_known
