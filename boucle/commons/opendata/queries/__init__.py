"""Reads of open data."""

from boucle.commons.opendata.queries.imports import (
    NOT_OFFERED,
    counts,
    form_class,
    guess_usual_theme,
    importable_kinds,
    list_choices,
    list_sample_cells,
    report,
    runs_to_do,
    samples,
    say_notes,
    survey_rows,
    targets,
    theme_words,
)
from boucle.commons.opendata.queries.keys import followed, key_of

__all__ = [
    "NOT_OFFERED",
    "counts",
    "followed",
    "form_class",
    "guess_usual_theme",
    "importable_kinds",
    "key_of",
    "list_choices",
    "list_sample_cells",
    "report",
    "runs_to_do",
    "samples",
    "say_notes",
    "survey_rows",
    "targets",
    "theme_words",
]
