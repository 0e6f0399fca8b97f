"""Guess which form field each column fills, and which theme or choice a cell means.

The field is called the column's *target*.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from boucle.commons.imports.columns import Matcher
from boucle.commons.opendata.engine import ages, synonyms
from boucle.foundation import files
from boucle.foundation.core import text


@dataclass(frozen=True)
class ThemeNames:
    slug: str
    parent: str
    names: tuple[str, ...]


FILLERS = (synonyms.LINKING_WORDS, synonyms.GENERIC_NOUNS)
KNOWN_HEADERS = Matcher(synonyms.HEADERS | {"": synonyms.UNMAPPED_HEADERS}, FILLERS)
TITLE_HEADERS = frozenset(synonyms.HEADERS["title"].split("|")) - {"materiel", "equipement"}
SECOND_NAME = re.compile(r"nom \(\d+\)", re.IGNORECASE)  # the file reader renames a second "Nom" column to "Nom (2)"


def guess_columns(columns: Sequence[str], targets: Collection[str]) -> dict[str, str]:
    if synonyms.is_own_export(columns):
        return {
            column: synonyms.EXPORT_MAPPING[column]
            for column in columns
            if synonyms.EXPORT_MAPPING.get(column) in targets
        }
    folded = {column: files.normalize_header(column) for column in columns}
    headers = {target: names for target, names in synonyms.HEADERS.items() if target in targets}
    matcher = Matcher(headers, FILLERS, repeated=synonyms.MULTI_COLUMN_TARGETS - {"theme"})
    guessed = matcher.match(columns, _guess_contact_columns(folded) | _guess_place_title(folded))
    return {column: guessed[column] for column in columns if guessed.get(column) in targets}


def _guess_contact_columns(folded: Mapping[str, str]) -> dict[str, str]:
    """Map the columns that hold a person's name, phone or email to the private contact fields.

    `folded` maps each column to its normalized header. Other columns about a person are mapped to "", which leaves them
    out. If the file has a column of first names, the "name" column is read as a surname and not as a title.
    """
    guessed = {}
    has_first_names = any(name in synonyms.FIRST_NAME_HEADERS for name in folded.values())
    for column, name in folded.items():
        source = set(name.split()) - synonyms.LINKING_WORDS
        # OpenStreetMap tags such as `contact:phone` describe a place, not a person.
        if ":" not in column and source & synonyms.PERSON_WORDS:
            rest = source - synonyms.PERSON_WORDS
            if rest & synonyms.PHONE_WORDS:
                reach = "phone"
            elif rest & synonyms.EMAIL_WORDS:
                reach = "email"
            else:
                reach = "name"
            guessed[column] = f"contact_{reach}" if reach != "name" or rest <= {*synonyms.NAME_WORDS, "par"} else ""
        elif SECOND_NAME.fullmatch(column) or (has_first_names and name in synonyms.PERSON_NAME_HEADERS):
            guessed[column] = "contact_name"
    return guessed


def _guess_place_title(folded: Mapping[str, str]) -> dict[str, str]:
    if not synonyms.ADDRESS_HEADERS & set(folded.values()) or TITLE_HEADERS & set(folded.values()):
        return {}
    return dict([(column, "title") for column, name in folded.items() if name in synonyms.PLACE_HEADERS][:1])


def guess_theme(value: str, themes: Sequence[ThemeNames]) -> str:
    """Return the slug of the theme that matches a category in the file, or "".

    Compare slugs and names, then stems, then synonyms. If a synonym's theme is not offered, use that theme's parent.
    """
    value = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", value)  # split camel case, such as `faceShields`
    folded = text.fold(value).strip()
    if not folded:
        return ""
    for theme in themes:
        if folded in (theme.slug, *(text.fold(name) for name in theme.names)):
            return theme.slug
    if NEGATIVE_PHRASE.search(folded):
        return ""
    if folded in SYNONYM_FIRST_WORDS and (slug := _match_by_synonym(folded, themes)):
        return slug
    return _match_by_stems(set(_list_stems([value])), themes) or _match_by_synonym(folded, themes)


def _match_by_stems(source: set[str], themes: Sequence[ThemeNames]) -> str:
    """Return the slug of the theme whose names share the most word stems with the stems in `source`.

    If several themes tie, return their common parent, or "" if they have none.
    """
    parents = {theme.slug: theme.parent for theme in themes}
    scored = [
        (_score_stems((source - IGNORED_STEMS) & set(_list_stems([theme.slug, *theme.names]))), theme.slug)
        for theme in themes
    ]
    best = max((score for score, _ in scored), default=0)
    tied = [slug for score, slug in scored if best and score == best]
    branches = {parents[slug] or slug for slug in tied}
    if len(branches) != 1:
        return ""
    widest = branches.pop()
    return tied[0] if len(tied) == 1 or widest not in parents else widest


def _score_stems(shared: Collection[str]) -> int:
    """Score a set of shared stems, giving half weight to WEAK_STEMS.

    As a result, "a loan of bicycles" matches the theme of bicycles rather than the theme of loans.
    """
    return sum(1 if word in WEAK_STEMS else 2 for word in shared)


def _match_by_synonym(source: str, themes: Sequence[ThemeNames]) -> str:
    offered = {theme.slug for theme in themes}
    for word in [source.replace(" ", "-"), *text.tokenize(source.replace("0 ", "0"))]:
        for slug, called in synonyms.THEME_SYNONYMS.items():
            if word in called.split():
                chosen = next((each for each in (slug, PARENTS.get(slug, "")) if each in offered), "")
                if chosen:
                    return chosen
    return ""


def match_choices(source: str, offered: Mapping[str, Sequence[str]]) -> tuple[list[str], list[str]]:
    """Match a cell (`source`) to a field's choices. Return (matched choice values, unmatched parts of the cell).

    `offered` maps each choice value to its labels. A word such as "everybody" is ignored. A cell with a negation, such
    as “sauf enfants”, matches nothing.
    """
    is_label = any(files.normalize_header(source) in map(files.normalize_header, names) for names in offered.values())
    if not is_label and synonyms.NEGATION.search(files.normalize_header(source)):
        return [], [source]
    if not is_label and ages.BANDS.keys() <= offered.keys() and (found := ages.read_ages(source)).bands:
        return _match_with_ages(source, found, offered)
    return _match_parts(source, offered)


def _match_with_ages(
    source: str, found: ages.Ages, offered: Mapping[str, Sequence[str]]
) -> tuple[list[str], list[str]]:
    """The cell counts as unmatched if its ages are narrower or wider than the bands, so that the text keeps them."""
    others, unmatched = _match_parts(found.rest, offered)
    others = [each for each in others if each != "young"]  # “enfants de 3 à 6 ans”: the ages say which
    return [*others, *found.bands], [] if found.is_exact and not unmatched else [source]


def _match_parts(source: str, offered: Mapping[str, Sequence[str]]) -> tuple[list[str], list[str]]:
    matched: dict[str, None] = {}
    unmatched = []
    for part in filter(None, map(str.strip, re.split(r"[,;/|\n]|\bet\b|\band\b", source))):
        folded = files.normalize_header(part)
        exact = [value for value, names in offered.items() if folded in map(files.normalize_header, (value, *names))]
        words = set(folded.split()) - synonyms.AUDIENCE_FILLERS - synonyms.EVERYBODY_WORDS
        called = [value for value in offered if words and words <= synonyms.AUDIENCE_SYNONYMS.get(value, frozenset())]
        matched.update(dict.fromkeys(exact or called))
        if words and not exact and not called:
            unmatched.append(part)
    return list(matched), unmatched


def _list_stems(names: Iterable[str]) -> list[str]:
    return [stem for name in names for stem in text.list_stems(name)]


# For these words, synonyms are tried before stems. Their stems would wrongly match the mental health theme.
SYNONYM_FIRST_WORDS = frozenset({"sante", "health"})
NEGATIVE_PHRASE = re.compile(r"\b(non potable|hors service|interdite?s?)\b")  # “eau non potable” is not drinking water
# These words are too vague to identify a theme.
IGNORED_STEMS = frozenset(text.list_stems("aide accueil information reseau soutien urgence lieu activite aid support"))
WEAK_STEMS = frozenset(text.list_stems("prêt don collecte domicile téléphone téléphonique atelier permanence matériel"))

# Each theme's parent, which is used when a situation offers only root themes.
PARENTS: Mapping[str, str] = {
    "courses-producteurs": "manger",
    "aide-alimentaire": "manger",
    "repas-chauds": "manger",
    "nettoyage-reparation": "logement",
    "pharmacies": "soins",
    "protections": "soins",
    "medecins-infirmiers": "soins",
    "meubles-materiel": "logement",
    "culture": "savoirs",
    "numerique": "savoirs",
    "activite-physique": "savoirs",
    "lieux-frais": "fraicheur",
}
