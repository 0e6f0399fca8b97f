"""Actions that save territories and borders, and invalidate their cached pages."""

from boucle.foundation.territories.actions.administration import (
    InvalidBasinError,
    bump_revision,
    bump_revisions,
    open_territory,
    save_basin,
    save_profile,
    set_group_access,
    set_language,
    set_logo,
    switch_tool,
)
from boucle.foundation.territories.actions.borders import import_outlines
from boucle.foundation.territories.actions.loader import UnknownPlaceError, load_territories

__all__ = [
    "InvalidBasinError",
    "UnknownPlaceError",
    "bump_revision",
    "bump_revisions",
    "import_outlines",
    "load_territories",
    "open_territory",
    "save_basin",
    "save_profile",
    "set_group_access",
    "set_language",
    "set_logo",
    "switch_tool",
]
