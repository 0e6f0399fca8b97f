"""Tabs of the moderation queue."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Tab(models.TextChoices):
    """The queue's tabs: items assigned to the user, all items in their scope, and items that somebody claimed.

    The values appear in the query string: `?vue=perimetre`.
    """

    MINE = "moi", _("Mine")
    SCOPE = "perimetre", _("Scope")
    HELD = "prises", _("Claims")
