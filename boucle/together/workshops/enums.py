"""Workshop stages, step types and answer choices."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Stage(models.TextChoices):
    PREPARED = "prepared", _("in preparation")
    OPEN = "open", pgettext_lazy("workshop", "under way")
    ENDED = "ended", pgettext_lazy("workshop", "over")


class StepType(models.TextChoices):
    CARDS = "cards", _("write cards")
    GROUP = "group", _("group cards")
    DOTS = "dots", _("choose with dots")
    REWRITE = "rewrite", _("write anew, from a card")
    CONSENT = "consent", _("consent")
    PLANE = "plane", _("place on two axes")
    PROJECT = "project", _("project sheets")
    TALK = "talk", _("talk")


TYPES_WITH_OWN_CARDS = (StepType.CARDS, StepType.GROUP, StepType.REWRITE, StepType.PROJECT)


class ConsentAnswer(models.IntegerChoices):
    """Answer to a proposal. Consensus means that everybody says yes; consent, that nobody objects."""

    YES = 1, _("yes")
    NO_OBJECTION = 0, _("no objection")
    OBJECTION = -1, _("objection")


class DateAnswer(models.IntegerChoices):
    NO = 0, _("no")
    IF_NEEDED = 1, _("if need be")
    YES = 2, _("yes")


class AccessNeed(models.TextChoices):
    """An accessibility need; only the number of people who have it is stored."""

    STEP_FREE = "step_free", _("a way in without steps")
    HEARING = "hearing", _("sign language, or words on a screen")
    LARGE = "large", _("large print, or texts read aloud")
    LANGUAGE = "language", _("an interpreter")
    CHILDREN = "children", _("somebody to look after children")
    TRANSPORT = "transport", _("a lift to get there")
    REMOTE = "remote", _("taking part from home")
