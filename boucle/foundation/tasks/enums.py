"""Task statuses."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class TaskStatus(models.TextChoices):
    TO_DO = "to_do", _("to do")
    UNDER_WAY = "under_way", _("under way")
    DONE = "done", _("done")
    DROPPED = "dropped", _("dropped")


OPEN_STATUSES = (TaskStatus.TO_DO, TaskStatus.UNDER_WAY)
