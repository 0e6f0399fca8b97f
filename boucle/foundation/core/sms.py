"""Compose short messages, and measure their size as SMS and as cell broadcasts.

An SMS holds 140 bytes, and a cell broadcast up to 15 pages of 82 bytes (3GPP TS 23.040 and 23.041). Each character
takes 7 bits if the whole message is in the GSM alphabet (3GPP TS 23.038), and 16 bits otherwise.
"""

import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass

GSM_BASIC = frozenset(
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡"
    "ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
GSM_EXTENDED = frozenset("^{}\\[~]|€")  # each of these counts as two characters
GSM_SINGLE, GSM_SEGMENT = 160, 153  # characters in a single SMS, and per segment of a longer one
UCS2_SINGLE, UCS2_SEGMENT = 70, 67
GSM_BROADCAST = 15 * 93
UCS2_BROADCAST = 15 * 41
SENTENCE_ENDINGS = frozenset(".!?:…")
GSM_REPLACEMENTS = str.maketrans(
    {**dict.fromkeys("’‘ʼ", "'"), **dict.fromkeys("“”«»", '"'), **dict.fromkeys("–—−", "-")}
)
GSM_REPLACEMENTS |= str.maketrans({"…": "...", "œ": "oe", "\u00a0": " ", "\u202f": " ", "\u2009": " "})
# Letters that Unicode does not decompose into a base letter and an accent.
LETTER_REPLACEMENTS = {
    "Œ": "OE",
    "ł": "l",
    "Ł": "L",
    "đ": "d",
    "Đ": "D",
    "ı": "i",
    "°": "o",
    "·": "-",
    "`": "'",
    "\t": " ",
}


@dataclass(frozen=True)
class MessageSize:
    """The size of a message. `texts` is the number of SMS that it takes.

    `non_gsm` lists its characters outside the GSM alphabet. A single one reduces an SMS from 160 characters to 70.
    """

    characters: int
    texts: int
    non_gsm: tuple[str, ...]
    broadcast_limit: int  # characters, in this message's encoding

    @property
    def fits_broadcast(self) -> bool:
        return self.characters <= self.broadcast_limit


def compose_message(parts: Iterable[str]) -> str:
    """Join sentences into a message. No full stop is added after a URL, because it would break the link."""
    return " ".join(_add_full_stop(part.strip()) for part in parts if part.strip())


def _add_full_stop(part: str) -> str:
    last = part.split()[-1]
    is_url = "/" in last or last.startswith("www.")
    return part if part[-1] in SENTENCE_ENDINGS or is_url or last.isdigit() else part + "."


def measure_message(text: str) -> MessageSize:
    non_gsm = tuple(dict.fromkeys(char for char in text if char not in GSM_BASIC and char not in GSM_EXTENDED))
    is_ucs2 = bool(non_gsm)
    widths = [_count_code_units(char, is_ucs2) for char in text]
    return MessageSize(
        len(text),
        _count_segments(widths, *((UCS2_SINGLE, UCS2_SEGMENT) if is_ucs2 else (GSM_SINGLE, GSM_SEGMENT))),
        non_gsm,
        UCS2_BROADCAST if is_ucs2 else GSM_BROADCAST,
    )


def _count_code_units(char: str, is_ucs2: bool) -> int:
    if is_ucs2:
        return 2 if ord(char) > 0xFFFF else 1  # UTF-16
    return 2 if char in GSM_EXTENDED else 1


def _count_segments(widths: list[int], single: int, part: int) -> int:
    """Count the SMS needed to send a text. `widths` holds the size of each character.

    `single` is the capacity of a one-part SMS. `part` is the capacity of each part of a longer message. A character is
    never split between two parts.
    """
    if sum(widths) <= single:
        return 1 if widths else 0
    count = 1
    remaining = part
    for width in widths:
        if width > remaining:
            count = count + 1
            remaining = part
        remaining -= width
    return count


def simplify_typography(text: str) -> str:
    """Replace typographic characters with GSM equivalents: a single ’ halves an SMS's capacity."""
    return text.translate(GSM_REPLACEMENTS)


def transliterate(text: str) -> str:
    """Convert text to the GSM alphabet: "forêt" becomes "foret", and emoji are dropped.

    Text in another script, such as Arabic, is returned unchanged.
    """
    converted = "".join(map(_transliterate_character, simplify_typography(unicodedata.normalize("NFC", text))))
    return text if measure_message(converted).non_gsm else converted


def _transliterate_character(char: str) -> str:
    if char in GSM_BASIC or char in GSM_EXTENDED:
        return char
    if char in LETTER_REPLACEMENTS:
        return LETTER_REPLACEMENTS[char]
    parts = unicodedata.normalize("NFKD", char).replace("\u2044", "/")  # the slash of "½"
    return "".join(part for part in parts if unicodedata.category(part) not in ("Mn", "So", "Sk", "Cf"))
