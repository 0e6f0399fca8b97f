"""Tabs of the moderation queue."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Tab(models.TextChoices):
    """The queue's tabs. Their values appear in the query string: `?vue=perimetre`."""

    MINE = "moi", _("Mine")
    SCOPE = "perimetre", _("Scope")
    HELD = "prises", _("Claims")
