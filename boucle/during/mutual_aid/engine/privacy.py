"""Detect private details that a volunteer must not read before both sides have agreed."""

import re

from boucle.foundation.core import honorifics
from boucle.foundation.core.text import fold
from boucle.foundation.privacy import detector
from boucle.foundation.privacy.access import STREET_TYPES, find_access_detail

# Beyond the detector, since a dispatcher can reword: any long number, any word after a title, and living alone.
_PATTERNS = (
    r"\d(?:[\s.-]?\d){8,}",
    rf"\b{honorifics.build_pattern(honorifics.CIVIL - {'m'})}\b\.? \w+",
    r"(?<!\d )(?<!\d)\bm\. ?\w+",
    r"\b(?:vit|vivant|habite|est|ans,?|toute?) seule?\b|\bliv(?:es|ing) alone\b",
    r"\bcodes?\b",
)
_INNER_WORD = re.compile(r"(?:(?<=[\w,;)] )|(?<=[(’'-])|(?<=\bM\. ))[^\W\d_]{2,}")
_ACRONYMS = frozenset("CAF CCAS CPAM CPAS EHPAD RDV SMS SNCB SNCF TV".split())
_PRIVATE = re.compile("|".join(_PATTERNS))
# Parts of a name or an address that identify nobody.
_COMMON = re.compile(
    rf"{STREET_TYPES}|d[eu]s?|l[ae]s?|aux?|e[nt]|une?|sur|sous|pour|chez|bis|ter|van|the|of|m[ae]|mon|etage|er|eme"
)


def find_private_detail(text: str, *, identity: str, public: str) -> str:
    """Return the first private detail found in `text`, or "". `identity` and `public` must be folded.

    Each word of `identity` (the requester's names and street) is treated as private. The words of `public`, such as the
    commune's name, may be shown anyway.
    """
    if details := detector.list_texts(text):
        return details[0]
    text = fold(text)
    if found := _PRIVATE.search(text):
        return found.group()
    if detail := find_access_detail(text):
        return detail
    private = {word for word in _tokenize(identity) if not _COMMON.fullmatch(word)} - set(_tokenize(public))
    return next((word for word in _tokenize(text) if word in private), "")


def list_proper_nouns(raw_text: str) -> list[str]:
    """Return the capitalised words of a text, except well-known acronyms and the first word of each sentence."""
    return [word for word in _INNER_WORD.findall(raw_text) if word[0].isupper() and word not in _ACRONYMS]


def _tokenize(text: str) -> list[str]:
    return re.findall(r"[^\W\d_]{2,}", text)
