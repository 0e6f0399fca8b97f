"""Detect a text file's encoding and decode it.

A byte-order mark decides first. Otherwise try UTF-16, then UTF-8 (tolerating a few stray Windows bytes), then
Windows-1252, and finally the Mac Roman and DOS encodings.
"""

import codecs
import io
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import BinaryIO

from boucle.foundation.files.engine.table import UnreadableFileError

BOMS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
WINDOWS = "cp1252"
LEGACY_ENCODINGS = ("mac_roman", "cp850")
MAX_LINE_CHARACTERS = 16 << 20  # a cell may hold a whole outline
CHUNK_BYTES = 256 * 1024
PLAUSIBLE_CHARACTERS = frozenset("éèàêçôûîâùëïüöäœæÉÈÀÊÇÔÎÂËÏÜÖŒßñáíóúãõ’‘“”«»°–—€…•·²³©®\u00a0")
COMMON_CHARACTERS = frozenset("éèàêçôûîâùëïœ’«»° ")
MIN_WINDOWS_SHARE = 0.8  # this share of the non-ASCII bytes must be plausible in Windows-1252
STRAY_BYTE = re.compile("[\udc80-\udcff]")
# `surrogateescape` turns invalid bytes into lone surrogates. This table maps them to Windows-1252 characters.
FROM_WINDOWS = {0xDC00 + byte: bytes([byte]).decode(WINDOWS, "replace") for byte in range(0x80, 0x100)}


@dataclass(frozen=True)
class Encoding:
    """A detected encoding.

    `strays` counts the Windows-1252 bytes in a UTF-8 file. `line` and `word` locate the first such byte.
    """

    name: str
    strays: int = 0
    line: int = 0
    word: str = ""


def detect(file: BinaryIO) -> Encoding:
    file.seek(0)
    sample = file.read(CHUNK_BYTES)
    marked = next((name for mark, name in BOMS if sample.startswith(mark)), "") or _detect_utf16(sample)
    encoding = Encoding(marked) if marked not in ("", "utf-8-sig") else _detect_utf8_or_legacy(file, marked or "utf-8")
    file.seek(0)
    return encoding


def _detect_utf16(sample: bytes) -> str:
    # In UTF-16 Latin text, every second byte is zero.
    half = max(1, len(sample) // 2)
    if sample[1::2].count(0) > 0.4 * half:
        return "utf-16-le"
    return "utf-16-be" if sample[0::2].count(0) > 0.4 * half else ""


def _detect_utf8_or_legacy(file: BinaryIO, name: str) -> Encoding:
    """Scan the whole file; choose UTF-8 if most non-ASCII characters are valid in it."""
    strays = 0
    non_ascii = 0
    lines = 1
    first = (0, "")
    legacy_sample = bytearray()
    decoder = codecs.getincrementaldecoder("utf-8")("surrogateescape")
    file.seek(0)
    while chunk := file.read(CHUNK_BYTES):
        text = decoder.decode(chunk)
        if not text.isascii():
            non_ascii += len(text) - len(text.encode("ascii", "ignore"))
            if match := STRAY_BYTE.search(text):
                first = (
                    first
                    if strays
                    else (lines + text.count("\n", 0, match.start()), _extract_word(text, match.start()))
                )
                strays += len(STRAY_BYTE.findall(text))
                legacy_sample += chunk if len(legacy_sample) < CHUNK_BYTES else b""
        lines += text.count("\n")
    if not strays or non_ascii > 2 * strays:
        return Encoding(name, strays, *first)
    return Encoding(_detect_legacy(bytes(legacy_sample)))


def _extract_word(text: str, index: int) -> str:
    before = re.search(r"[^\W\d]*\Z", text[max(0, index - 30) : index])
    after = re.match(r"[^\s;,\t|\"]*", text[index : index + 30])
    return ((before.group() if before else "") + (after.group() if after else "")).translate(FROM_WINDOWS)


def _detect_legacy(sample: bytes) -> str:
    """Choose Windows-1252 if the non-ASCII bytes are plausible in it, else the best-fitting encoding."""
    high_bytes = bytes(byte for byte in sample if byte > 0x7F)

    def share(encoding: str, expected: frozenset[str]) -> float:
        return sum(char in expected for char in high_bytes.decode(encoding, "replace")) / max(1, len(high_bytes))

    if share(WINDOWS, PLAUSIBLE_CHARACTERS) >= MIN_WINDOWS_SHARE:
        return WINDOWS
    return max((WINDOWS, *LEGACY_ENCODINGS), key=lambda encoding: share(encoding, COMMON_CHARACTERS))


def decode(file: BinaryIO, encoding: str = "") -> str:
    """Return the whole text, which may be one long line, as in JSON. The caller bounds the file's size."""
    return "".join(_decode_chunks(file, encoding or detect(file).name))


def decode_lines(file: BinaryIO, encoding: str) -> Iterator[str]:
    """Yield decoded lines with normalized line endings; the caller closes the file."""
    rest = ""
    for text in _decode_chunks(file, encoding):
        *complete_lines, rest = (rest + text).split("\n")
        if len(rest) > MAX_LINE_CHARACTERS:
            raise UnreadableFileError("memory")
        yield from (line + "\n" for line in complete_lines)
    if rest:
        yield rest


def _decode_chunks(file: BinaryIO, encoding: str) -> Iterator[str]:
    is_utf8 = encoding.startswith("utf-8")
    byte_decoder = codecs.getincrementaldecoder(encoding)("surrogateescape" if is_utf8 else "replace")
    decoder = io.IncrementalNewlineDecoder(byte_decoder, translate=True)
    file.seek(0)
    while True:
        chunk = file.read(CHUNK_BYTES)
        text = str(decoder.decode(chunk, final=not chunk))
        if is_utf8 and not text.isascii() and STRAY_BYTE.search(text):
            text = text.translate(FROM_WINDOWS)
        yield text
        if not chunk:
            return
