"""Models of the library app."""

from boucle.after.library.models.article import Article, Picture, Subject
from boucle.after.library.models.check import Check
from boucle.after.library.models.draft import Draft
from boucle.after.library.models.enquiry import Enquiry
from boucle.after.library.models.notebook import Entry, Notebook

__all__ = [
    "Article",
    "Check",
    "Draft",
    "Enquiry",
    "Entry",
    "Notebook",
    "Picture",
    "Subject",
]
