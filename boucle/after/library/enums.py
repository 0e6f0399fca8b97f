"""Choices for the library."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class ArticleType(models.TextChoices):
    LEAD = "lead", pgettext_lazy("sheet", "lead")
    FIELDWORK = "fieldwork", pgettext_lazy("sheet", "fieldwork")
    QUESTION = "question", _("question for researchers")
    REFERENCE = "reference", pgettext_lazy("sheet", "reference")
    PORTRAIT = "portrait", _("stakeholder profile")
    ARTICLE = "article", _("article")
    METHOD = "method", _("method")
    DATASET = "dataset", _("data set")
    KIT = "kit", _("kit")
    SESSION = "session", _("session report")


PLURALS = {
    ArticleType.LEAD: _("leads"),
    ArticleType.FIELDWORK: _("fieldwork"),
    ArticleType.QUESTION: _("questions for researchers"),
    ArticleType.REFERENCE: _("references"),
    ArticleType.PORTRAIT: _("portraits"),
    ArticleType.ARTICLE: _("articles"),
    ArticleType.METHOD: _("methods"),
    ArticleType.DATASET: _("data sets"),
    ArticleType.KIT: _("kits"),
    ArticleType.SESSION: _("sessions"),
}


class Licence(models.TextChoices):
    """SPDX identifiers of the open licences offered to authors."""

    ETALAB = "etalab-2.0", _("Licence Ouverte 2.0")
    CC_BY = "CC-BY-4.0", _("Creative Commons, attribution")
    CC_BY_SA = "CC-BY-SA-4.0", _("Creative Commons, attribution, share alike")
    CC0 = "CC0-1.0", _("Creative Commons zero")
    ODBL = "ODbL-1.0", _("Open Database Licence")
    NOT_GIVEN = "NOASSERTION", _("not specified: ask the authors")  # third-party work that a reference only cites

    @property
    def standalone_label(self) -> str:
        """The label, reworded where needed to make sense without a "Licence" heading."""
        return str(_("Licence not specified: ask the authors") if self == Licence.NOT_GIVEN else self.label)


OPEN_LICENCE_CHOICES = [(value, label) for value, label in Licence.choices if value != Licence.NOT_GIVEN]


class NotebookPreset(models.TextChoices):
    KIT = "kit", _("Before, during and after kit")
    PARENTS = "parents", _("Parents’ space")


class AgeRange(models.TextChoices):
    BABY = "0-2", _("0 to 2 years")
    NURSERY = "3-5", _("3 to 5 years")
    PRIMARY = "6-11", _("6 to 11 years")
    TEENAGER = "12-17", _("12 to 17 years")


class DraftStage(models.TextChoices):
    CHECKING = "checking", _("to be checked")
    WAITING = "waiting", _("being published")
    DONE = "done", _("in the library")


class LinkState(models.TextChoices):
    ANSWERS = "answers", _("answers")
    MOVED = "moved", _("redirected")
    GONE = "gone", _("no longer responds")
