"""Re-export the foundation's translatable errors for the engine."""

from boucle.foundation.core.errors import TranslatableError, gettext_noop

__all__ = ["TranslatableError", "gettext_noop"]
