"""Members' posts and rights, and who may use a route."""

from enum import StrEnum

from django.db import models
from django.utils.translation import gettext_lazy as _

OBSERVER = "observer"  # offered beside the posts; stored as a referent who only sees


class Post(models.TextChoices):
    REFERENT = "referent", _("referent")
    COORDINATOR = "coordinator", _("coordinator")


class Right(models.TextChoices):
    """A right on a scope. Each value names the scope's `can_<value>` column."""

    SEE = "see", _("see")
    OPERATE = "operate", _("operate")
    DECIDE = "decide", _("decide")
    EDIT = "edit", _("edit")
    EXPORT = "export", _("export")


class Access(StrEnum):
    """Who may use a route. The view then checks the territory, the owner or the link's secret."""

    PUBLIC = "public"
    LINK = "private link"
    ACCOUNT = "own account"
    READ = "see"  # changes nothing, even by POST
    MEMBER = "see; manage to post"
    MANAGE = "manage"  # a coordinator, a moderator or the owner
    ROOM = "see; operate to post"
    OPERATE = "operate"
    EXPORT = "export"
    DOCUMENT = "operate or export"
    HEALTH = "coordinator or administrator"  # whether the site works, which both must be able to see
    ADMINISTRATOR = "administrator"
