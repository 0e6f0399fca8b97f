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
    DOTS = "dots", _("dot vote")
    REWRITE = "rewrite", _("rephrase a card")
    CONSENT = "consent", _("consent")
    PLANE = "plane", _("place on two axes")
    PROJECT = "project", _("project sheets")
    TALK = "talk", _("discussion or talk")
    MODELS = "models", _("model sheets")
    GRID = "grid", _("comparison grid")
    TURNS = "turns", _("speaking turns")
    ROTATION = "rotation", _("brainwriting")
    ROLES = "roles", _("role assignment")
    BREAKOUT = "breakout", _("parallel tables")
    SUMMARY = "summary", _("plenary synthesis")


WRITING_TYPES = (StepType.CARDS, StepType.REWRITE, StepType.GRID, StepType.TURNS, StepType.ROTATION)
TYPES_WITH_OWN_CARDS = (*WRITING_TYPES, StepType.PROJECT, StepType.MODELS)
# These step types can import a consultation's themes.
TYPES_WITH_THEMES = (*WRITING_TYPES, StepType.PROJECT, StepType.TALK)
VOTING_TYPES = (StepType.DOTS, StepType.CONSENT, StepType.PLANE)
TYPES_WITH_INPUTS = (
    *VOTING_TYPES,
    StepType.GROUP,
    StepType.REWRITE,
    StepType.GRID,
    StepType.PROJECT,
    StepType.BREAKOUT,
)


class ConsentAnswer(models.IntegerChoices):
    """An answer to a proposal. Consensus means that everybody says yes. Consent means that nobody objects."""

    YES = 1, _("yes")
    NO_OBJECTION = 0, _("no objection")
    OBJECTION = -1, _("objection")


class DateAnswer(models.IntegerChoices):
    NO = 0, _("no")
    IF_NEEDED = 1, _("if need be")
    YES = 2, _("yes")


class AccessNeed(models.TextChoices):
    """An accessibility need. Only the number of people with each need is stored."""

    STEP_FREE = "step_free", _("step-free access")
    HEARING = "hearing", _("sign language or captions")
    LARGE = "large", _("large print, or texts read aloud")
    LANGUAGE = "language", _("an interpreter")
    CHILDREN = "children", _("childcare")
    TRANSPORT = "transport", _("a lift to the venue")
    REMOTE = "remote", _("remote participation")


class LabGroup(models.TextChoices):
    RESIDENTS = "residents", _("Residents")
    PROFESSIONALS = "professionals", _("Professionals")
