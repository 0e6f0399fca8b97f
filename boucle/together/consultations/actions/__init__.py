"""Content hooks for consultations and statements, and the demo data. Other writes are in the subject folders."""

from boucle.together.consultations.actions.content import apply_consultation, apply_statement

__all__ = [
    "apply_consultation",
    "apply_statement",
]
