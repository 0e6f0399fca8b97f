"""Legal bases, and what a coordinator can do with a person's data."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class ImportedList(models.TextChoices):
    """The lists of people that a file can fill. Being erased from one does not keep somebody out of another."""

    REGISTER = "register"
    TOWN = "town"
    PANEL = "panel"
    LISTINGS = "listings"


class Basis(models.TextChoices):
    CONSENT = "consent", _("Consent (GDPR, art. 6.1.a)")
    OBLIGATION = "obligation", _("Legal obligation (GDPR, art. 6.1.c)")
    PUBLIC_TASK = "public", _("Public task (GDPR, art. 6.1.e)")


class Operation(models.TextChoices):
    SEARCH = "search", _("Person looked up")
    EXPORT = "export", _("Data exported")
    DELAY = "delay", _("Erasure delayed")
    ERASE = "erase", _("Data erased")
