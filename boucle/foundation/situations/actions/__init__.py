"""Actions that create and change themes, templates and situations."""

from boucle.foundation.situations.actions.defaults import LoadResult, load_templates, load_themes
from boucle.foundation.situations.actions.situation import (
    activate,
    change_phase,
    close,
    mark_reminded,
    postpone_end_review,
    update_texts,
)

__all__ = [
    "LoadResult",
    "activate",
    "change_phase",
    "close",
    "load_templates",
    "load_themes",
    "mark_reminded",
    "postpone_end_review",
    "update_texts",
]
