"""Import stages, row outcomes and the default licence."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Stage(models.TextChoices):
    READ = "read", _("read, its columns wait for you")
    DRY_RUNNING = "trying", _("tried, nothing is written")
    DRY_RUN_DONE = "tried", _("tried: nothing was written")
    WAITING = "waiting", _("waits for the worker")
    DONE = "done", _("done")
    STOPPED = "stopped", _("stopped")


class Outcome(models.TextChoices):
    IMPORTED = "taken", _("taken")
    REVISED = "revised", _("changed since: corrected")
    KNOWN = "known", _("already there")
    SKIPPED = "aside", _("set aside")


OPEN_LICENCE = "etalab-2.0"  # SPDX
LICENCE_URL = "https://www.etalab.gouv.fr/licence-ouverte-open-licence/"
