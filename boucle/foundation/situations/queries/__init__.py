"""Queries on themes, templates and situations."""

from boucle.foundation.situations.queries.situations import (
    find_by_slug,
    get_chosen_theme_ids,
    get_current_situation,
    list_active_situations,
    list_due_for_reminder,
    list_due_for_review,
    list_offered_themes,
    list_overlapping,
    list_own_situations,
    list_themes_by_slug,
)
from boucle.foundation.situations.queries.templates import (
    SituationFields,
    build_default_name,
    build_template_fields,
    find_template,
    list_templates,
)
from boucle.foundation.situations.queries.themes import (
    Branch,
    build_theme_choices,
    get_theme,
    get_theme_tree,
    list_root_themes,
    list_theme_subtree_ids,
    map_theme_parents,
)

__all__ = [
    "Branch",
    "SituationFields",
    "build_default_name",
    "build_template_fields",
    "build_theme_choices",
    "find_by_slug",
    "find_template",
    "get_chosen_theme_ids",
    "get_current_situation",
    "get_theme",
    "get_theme_tree",
    "list_active_situations",
    "list_due_for_reminder",
    "list_due_for_review",
    "list_offered_themes",
    "list_overlapping",
    "list_own_situations",
    "list_root_themes",
    "list_templates",
    "list_theme_subtree_ids",
    "list_themes_by_slug",
    "map_theme_parents",
]
