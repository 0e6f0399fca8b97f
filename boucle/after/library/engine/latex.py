"""Decode LaTeX in BibTeX fields to plain text, and escape plain text for them."""

import re
from typing import Any

from bibtexparser import middlewares, model

from boucle.after.library.engine.bibtex_mappings import VERBATIM_FIELDS

# Placeholders for literal characters that decoding would drop or alter.
OPEN_BRACE, CLOSE_BRACE, CARET = "\ue000", "\ue001", "\ue002"
PROTECTIONS = (
    (re.compile(r"\{?\\textbraceleft(?:\{\})?\}?|\\\{"), OPEN_BRACE),
    (re.compile(r"\{?\\textbraceright(?:\{\})?\}?|\\\}"), CLOSE_BRACE),
    (re.compile(r"\{?\\textasciicircum(?:\{\})?\}?|\\\^\{\}"), CARET),
    # In an entry a percent sign is literal, whereas LaTeX would drop the rest of the line.
    (re.compile(r"(?<!\\)%"), r"\%"),
)
ESCAPES = {
    "\\": r"{\textbackslash}",
    "{": r"{\textbraceleft}",
    "}": r"{\textbraceright}",
    "%": r"\%",
    "&": r"\&",
    "$": r"\$",
    "#": r"\#",
    "_": r"\_",
    "~": r"{\textasciitilde}",
    "^": r"{\textasciicircum}",
    "`": "{`}",  # LaTeX turns doubled backticks into quotation marks, and doubled hyphens into a dash
    "'": "{'}",
    "-": "{-}",
}
RESTORE_PLACEHOLDERS = str.maketrans({OPEN_BRACE: "{", CLOSE_BRACE: "}", CARET: "^"})
SPECIAL_PATTERN = re.compile(r"[\\{}%&$#_~^]|(?<=`)`|(?<=')'|(?<=-)-|(?<=[?!])`")
ESCAPED_PATTERN = re.compile(r"\\([%&$#_~^{}])(?:\{\})?")


class LatexDecoder(middlewares.LatexDecodingMiddleware):
    """A LaTeX decoder that leaves URLs, DOIs and braces unchanged.

    Braces are kept because `{City of Lyon}` tells the name parser not to split an organisation's name.
    """

    def __init__(self) -> None:
        super().__init__(keep_braced_groups=True)

    def transform_entry(self, entry: model.Entry, library: Any) -> Any:
        verbatim = {field.key: field.value for field in entry.fields if field.key.lower() in VERBATIM_FIELDS}
        decoded = super().transform_entry(entry, library)
        for field in decoded.fields if isinstance(decoded, model.Entry) else ():
            if field.key in verbatim:
                field.value = ESCAPED_PATTERN.sub(r"\1", str(verbatim[field.key]))
        return decoded

    def _transform_python_value_string(self, python_string: str) -> tuple[str, str]:
        for pattern, replacement in PROTECTIONS:
            python_string = pattern.sub(replacement, python_string)
        decoded, error = super()._transform_python_value_string(python_string)
        return str(decoded), str(error)


def strip_braces(value: Any) -> str:
    """Remove grouping braces and restore literal ones."""
    return re.sub(r"[{}]", "", str(value)).translate(RESTORE_PLACEHOLDERS).strip()


def escape(value: str) -> str:
    """Escape LaTeX special characters. Accented letters are left as they are, because reference managers read UTF-8."""
    return SPECIAL_PATTERN.sub(lambda match: ESCAPES[match[0]], value)
