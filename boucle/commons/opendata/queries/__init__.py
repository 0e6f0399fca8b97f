"""Open data reads."""

from boucle.commons.opendata.queries.imports import (
    EXCLUDED_FIELDS,
    count_outcomes,
    find_categories_and_duplicates,
    format_run_notes,
    get_choice_labels,
    get_form_class,
    get_targets,
    guess_default_theme,
    iter_report_rows,
    list_importable_kinds,
    list_pending_run_ids,
    list_privacy_sample_rows,
    list_sample_rows,
    list_theme_names,
)
from boucle.commons.opendata.queries.keys import find_api_key, find_by_secret

__all__ = [
    "EXCLUDED_FIELDS",
    "count_outcomes",
    "find_api_key",
    "find_by_secret",
    "find_categories_and_duplicates",
    "format_run_notes",
    "get_choice_labels",
    "get_form_class",
    "get_targets",
    "guess_default_theme",
    "iter_report_rows",
    "list_importable_kinds",
    "list_pending_run_ids",
    "list_privacy_sample_rows",
    "list_sample_rows",
    "list_theme_names",
]
