"""Members' posts and rights."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Post(models.TextChoices):
    REFERENT = "referent", _("referent")
    COORDINATOR = "coordinator", _("coordinator")


class Right(models.TextChoices):
    """A right on a scope. Each value names the scope's `can_<value>` column."""

    SEE = "see", _("see")
    DECIDE = "decide", _("decide")
    EDIT = "edit", _("edit")
    EXPORT = "export", _("export")
