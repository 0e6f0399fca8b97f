"""Models of the library app."""

from boucle.after.library.models.article import Picture, Sheet, Subject
from boucle.after.library.models.check import Check
from boucle.after.library.models.draft import Draft
from boucle.after.library.models.notebook import Entry, Notebook

__all__ = [
    "Check",
    "Draft",
    "Entry",
    "Notebook",
    "Picture",
    "Sheet",
    "Subject",
]
