"""Open data exports of the library."""

from boucle.after.library.exports.columns import COLUMNS, LABELS

__all__ = [
    "COLUMNS",
    "LABELS",
]
