"""Content hooks for consultations and statements, and rate limits. Other writes are in the subject folders."""

from boucle.together.consultations.actions.content import apply_consultation, apply_statement

__all__ = [
    "apply_consultation",
    "apply_statement",
]
