"""Keep personal data out of imported listings: make personal columns private, and detect personal details in rows."""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime

from boucle.commons.opendata.engine import synonyms
from boucle.foundation import files
from boucle.foundation.core import honorifics
from boucle.foundation.privacy import detector
from boucle.foundation.privacy.detector import Detail
from boucle.foundation.privacy.given_names import GIVEN_NAMES, starts_with_given_name

# For a list of people: the private field that replaces each public field. "" means that the column is dropped.
PRIVATE_TARGETS = {
    "public_phone": "contact_phone",
    "public_email": "contact_email",
    "address": "contact_street",
    **dict.fromkeys(("lat", "lon", "point", "access", "public_url"), ""),
}
ACTIVITY_HEADERS = frozenset(
    {"activite", "activites", "objet", "materiel", "propose", "offre"}
)  # these columns can give the title when the name must stay private
PERSON_HEADER = re.compile(
    r"\b(prenoms?|(first|last|full|given|family) ?name|surname|voornaam|achternaam|vorname|nachname|civilite|naissance"
    r"|nom (de famille|d usage))\b|^(qui|nee? le|profession|propose par)$"
    r"|^(nom (du |de la |de l )?)?(benevole|volontaire|habitant|adherent|personne|voisin"
    r"|particulier|hebergeur|preteur)s?$"
)
CONTACT_WORDS = synonyms.PERSON_WORDS - {"benevole", "adherent", "personne"}  # roles in an organisation
MOBILE = r"(?:(?:\+|00)(?:330?[67]|320?4)|0%s)\d{8}"
FRENCH_MOBILE, BELGIAN_MOBILE = re.compile(MOBILE % "[67]"), re.compile(MOBILE % "[467]")  # 04 is a landline in France
WEBMAIL = re.compile(
    r"[\w.+-]{1,64}@(?:gmail|hotmail|outlook|live|msn|yahoo|icloud|aol|gmx|proton|protonmail|orange|wanadoo|free|sfr"
    r"|neuf|bbox|laposte|skynet|telenet|voo|proximus|scarlet)\.\w+",
    re.IGNORECASE,
)
NAMED_EMAIL = re.compile(r"\b([a-z-]{2,30})[._][a-z-]{2,40}@[\w.-]+\w", re.IGNORECASE)
PLAIN_CONTACT_WORDS = synonyms.PHONE_WORDS | synonyms.EMAIL_WORDS | {"n", "de"}
# A phone or email column stays public only if every word of its header is listed here. “Tél. le soir” is private.
PUBLIC_CONTACT_WORDS = frozenset(
    "accueil adresse boutique bureau commerce contact courriels electronique emails fixe general generique info infos"
    " inscription inscriptions magasin mails mairie permanence principal pro professionnel public publique"
    " rdv renseignements reservation salle secretariat siege standard telephones".split()
).union(PLAIN_CONTACT_WORDS, synonyms.LINKING_WORDS, synonyms.GENERIC_NOUNS)
HOME_ADDRESS = re.compile(r"\b(chez|domiciles?|bij|c/o)\b", re.IGNORECASE)
HOST = re.compile(
    r"\b(?i:chez|bij|domicile d[e'’])\s*(?:(?:les?|la|[ld]['’])\s*)?(?<![^\W\d_])[A-ZÀ-Ý][\w'-]*(?: [A-ZÀ-Ý][\w'-]+)?"
)
SHOP_TITLE = re.compile(
    r"((bar|bistrot?|boucherie|boulangerie|brasserie|cafe|epicerie|friterie|garage|pizzeria|restaurant|snack) )?"
    r"chez \w+"
)
PLACE_WORDS = frozenset(
    "association boulangerie cafe centre chez college ecole espace ferme foyer garage gymnase lycee maison mediatheque"
    " parc pharmacie place residence saint sainte salle stade".split()
)
MAX_ACRONYM_LENGTH = 5
MIN_BIRTH_AGE = 10  # years: an end date this old is probably a date of birth
CONTACT_FIELDS = ("public_phone", "public_email", "address", "lat", "point")


def is_list_of_people(mapping: Mapping[str, str], columns: Iterable[str], rows: Sequence[Mapping[str, str]]) -> bool:
    """Return whether each row of the file describes a person, judging by the headers and the title cells.

    Headers that name a role, such as “Prénom du président”, are ignored, because lists of organisations have them too.
    """
    headers = (name for name in map(files.normalize_header, columns) if not CONTACT_WORDS & set(name.split()))
    return any(map(PERSON_HEADER.search, headers)) or bool(_find_name_columns(mapping, rows))


def make_private(
    mapping: Mapping[str, str], columns: Iterable[str], rows: Sequence[Mapping[str, str]]
) -> dict[str, str]:
    """Change a guessed mapping so that the listed people's names, contact details and addresses stay private."""
    private = dict(mapping)
    for column, target in mapping.items():
        if target in PRIVATE_TARGETS:
            # Keep only one email column, since two addresses joined in one field would be invalid.
            is_taken = target == "public_email" and "contact_email" in private.values()
            private[column] = "" if is_taken else PRIVATE_TARGETS[target]
        elif target == "title" and PERSON_HEADER.search(files.normalize_header(column)):
            private[column] = "contact_name"
        elif files.normalize_header(column) == "besoins":
            private[column] = ""
    private |= dict.fromkeys(_find_name_columns(mapping, rows), "contact_name")
    for column in columns:
        if (
            column not in private
            and set(files.normalize_header(column).split()) - synonyms.LINKING_WORDS <= synonyms.NAME_WORDS
        ):
            private[column] = "contact_name"
    if "title" not in private.values():
        private |= dict(
            [
                (column, "title")
                for column, target in private.items()
                if target == "text" and files.normalize_header(column) in ACTIVITY_HEADERS
            ][:1]
        )
    return {column: target for column, target in private.items() if target}


def protect_columns(mapping: Mapping[str, str], columns: Sequence[str]) -> dict[str, str]:
    """Return the mapping with its private columns moved to private fields, or removed.

    A column is private if its header says so, or if it holds contact details and follows a column of people's names. In
    `Association;Président;Téléphone`, the number is probably the president's.
    """
    protected = dict(mapping)
    person = ""
    for index, column in enumerate(columns):
        target = mapping.get(column, "")
        name = files.normalize_header(column)
        is_plain = set(re.sub(r"\bfixe\b|\badresse\b", "", name).split()) <= PLAIN_CONTACT_WORDS
        is_second = any(mapping.get(each) == target for each in columns[:index])
        is_home = target == "address" and (is_second or synonyms.OFFICER_HEADER.search(person))
        is_theirs = bool(person) and is_plain and (is_home or target in ("public_phone", "public_email"))
        words = {word for word in name.split() if not word.isdecimal()}
        is_theirs = is_theirs or (target in ("public_phone", "public_email") and not words <= PUBLIC_CONTACT_WORDS)
        if target not in ("", "title", synonyms.ID, *synonyms.CONTACTS) and (
            is_theirs or files.is_private_header(column)
        ):
            protected[column] = PRIVATE_TARGETS.get(target, "")
        if target == "contact_name":
            person += f" {name}"
        elif (
            not is_plain and target not in (*synonyms.CONTACTS, synonyms.POSTAL_CODE, "commune") and name != "fonction"
        ):
            person = ""
    return {column: target for column, target in protected.items() if target}


def find_personal_text(values: Iterable[str], country: str) -> list[str]:
    """Return the personal details written in these values.

    These are mobile numbers, personal email addresses, people's names, and anything that could help a burglar.
    """
    spans = detector.find("\n|\n".join(values), (*detector.CONTACT, Detail.NAME, Detail.ACCESS_CODE))
    return [span.text.strip() for span in spans if not _may_be_an_office(span, country)]


def _may_be_an_office(span: detector.Span, country: str) -> bool:
    if span.type is Detail.PHONE:
        mobile = BELGIAN_MOBILE if country.upper() == "BE" else FRENCH_MOBILE
        return not mobile.fullmatch(re.sub(r"[^\d+]", "", span.text))
    is_named = (named := NAMED_EMAIL.search(span.text)) and starts_with_given_name(named[1])
    return span.type is Detail.EMAIL and not (is_named or WEBMAIL.match(span.text))


def find_personal_details(data: Mapping[str, str], *, is_person: bool, country: str) -> list[str]:
    """Return the values in a row's form data that may identify an individual.

    If the row describes a person (`is_person`), always include the phone, email, address and position.
    """
    found = find_personal_text(data.values(), country) + _find_homes(data)
    if is_person_name(data["title"]):
        found = [data["title"], *found]
        is_person = True
    found += [data[name] for name in ("organisation", "source") if is_person_name(data.get(name, ""))]
    last_day = data.get("ends_on", "")
    if re.fullmatch(r"\d{4}-\d\d-\d\d", last_day) and int(last_day[:4]) <= datetime.now(UTC).year - MIN_BIRTH_AGE:
        found.append(last_day)
    if is_person:
        found += [data[name] for name in CONTACT_FIELDS if data.get(name)]
    return list(dict.fromkeys(found))


def _find_homes(data: Mapping[str, str]) -> list[str]:
    """Return the phrases that suggest a private home, such as “chez Anne”. A title like “Chez Marcel” is a shop."""
    is_shop = SHOP_TITLE.fullmatch(files.normalize_header(data["title"]))
    hosts = [host for name, value in data.items() if not (is_shop and name == "title") for host in HOST.findall(value)]
    return [data["address"], *hosts] if HOME_ADDRESS.search(data.get("address", "")) else hosts


def _find_name_columns(mapping: Mapping[str, str], rows: Sequence[Mapping[str, str]]) -> list[str]:
    """Return the title columns in which at least a third of the cells are personal names.

    The threshold is low because only common given names are recognised.
    """
    titles = [column for column, target in mapping.items() if target == "title" and rows]
    return [each for each in titles if 3 * sum(is_person_name(row.get(each, "")) for row in rows) >= len(rows)]


def is_person_name(value: str) -> bool:
    """Return True for a personal name such as "Mme Roux" or "ROUX Anne", but not for "Salle Jean Moulin"."""
    words = value.split()
    if not 2 <= len(words) <= 4:
        return False
    parts = [files.normalize_header(word).partition(" ")[0] for word in words]
    is_surname_first = len(parts) == 2 and parts[1] in GIVEN_NAMES and parts[0] not in PLACE_WORDS
    # Matches “KOWALSKI Bogdan”. A short word in capitals is usually an acronym.
    capitals, other = sorted(words[:2], key=str.istitle)
    is_styled = len(parts) == 2 and len(capitals) > MAX_ACRONYM_LENGTH and capitals.isupper() and other.istitle()
    if is_styled and capitals.isalpha() and not PLACE_WORDS.intersection(parts):
        return True
    return parts[0] in honorifics.CIVIL | {"famille"} or parts[0] in GIVEN_NAMES or is_surname_first
