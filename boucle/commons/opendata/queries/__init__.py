"""Open data reads."""

from boucle.commons.opendata.queries.imports import (
    EXCLUDED_FIELDS,
    count_outcomes,
    format_notes,
    get_choice_labels,
    get_form_class,
    get_targets,
    guess_default_theme,
    iter_report_rows,
    list_importable_kinds,
    list_pending_run_ids,
    list_sample_cells,
    list_sample_rows,
    list_theme_names,
    scan_rows,
)
from boucle.commons.opendata.queries.keys import find_api_key, find_by_secret

__all__ = [
    "EXCLUDED_FIELDS",
    "count_outcomes",
    "find_api_key",
    "find_by_secret",
    "format_notes",
    "get_choice_labels",
    "get_form_class",
    "get_targets",
    "guess_default_theme",
    "iter_report_rows",
    "list_importable_kinds",
    "list_pending_run_ids",
    "list_sample_cells",
    "list_sample_rows",
    "list_theme_names",
    "scan_rows",
]
