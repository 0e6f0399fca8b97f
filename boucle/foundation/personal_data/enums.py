"""Legal bases, and what a coordinator can do with a person's data."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Basis(models.TextChoices):
    CONSENT = "consent", _("Consent (GDPR, art. 6.1.a)")
    OBLIGATION = "obligation", _("Legal obligation (GDPR, art. 6.1.c)")
    PUBLIC_TASK = "public", _("Public task (GDPR, art. 6.1.e)")


class Operation(models.TextChoices):
    SEARCH = "search", _("Person looked up")
    EXPORT = "export", _("Data exported")
    DELAY = "delay", _("Erasure delayed")
    ERASE = "erase", _("Data erased")
