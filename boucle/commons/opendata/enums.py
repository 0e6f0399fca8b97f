"""Import stages, row outcomes and the default licence."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Stage(models.TextChoices):
    READ = "read", _("read, columns to check")
    DRY_RUNNING = "trying", _("test running, nothing saved")
    DRY_RUN_DONE = "tried", _("test complete, nothing saved")
    WAITING = "waiting", _("importing")
    DONE = "done", _("done")
    STOPPED = "stopped", _("stopped")
    UNDOING = "undoing", _("being undone")
    UNDONE = "undone", _("import undone")


class Outcome(models.TextChoices):
    IMPORTED = "taken", _("imported")
    REVISED = "revised", _("updated")
    KNOWN = "known", _("already imported")
    SKIPPED = "aside", _("rejected")


RUNNING_STAGES = (Stage.DRY_RUNNING, Stage.WAITING, Stage.UNDOING)
