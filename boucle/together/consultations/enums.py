"""Choices for consultations: methods, stages, item and ballot types."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Method(models.TextChoices):
    DELPHI = "delphi", _("Delphi")
    OPINIONS = "opinions", _("opinion map")
    BUDGET = "budget", _("dot voting")
    CONSENT = "consent", _("consent")
    VOTE = "vote", _("vote")


class Stage(models.TextChoices):
    """The progress of a consultation. A draft is not public. Moderation uses `Contribution.state` instead."""

    DRAFT = "draft", _("in preparation")
    OPEN = "open", _("open")
    BETWEEN = "between", _("between two rounds")
    CLOSED = "closed", pgettext_lazy("consultation", "closed")
    DECIDED = "decided", _("decided")


class Access(models.TextChoices):
    PANEL = "panel", _("by invitation")
    MAIL = "mail", _("anyone with an email address")
    PUBLIC = "public", _("the general public")


class ItemType(models.TextChoices):
    OPEN = "open", _("open question")
    SCALE = "scale", _("scale")
    ESTIMATE = "estimate", _("estimate: low, best, high")
    CHOICE = "choice", _("choice")
    RANKING = "ranking", _("ranking")
    PLACEMENT = "placement", _("placement on two axes")
    STATEMENT = "statement", _("statement")
    OPTION = "option", _("option")
    PROPOSAL = "proposal", _("proposal")


class BallotType(models.TextChoices):
    DOTS = "dots", _("dots")
    APPROVAL = "approval", _("approval")
    CUMULATIVE = "cumulative", _("points to share")
    KNAPSACK = "knapsack", _("a basket within the budget")
    RANKING = "ranking", _("ranking")


class ConsentStep(models.TextChoices):
    CLARIFY = "clarify", _("clarification")
    REACT = "react", _("reactions")
    OBJECT = "object", _("objections")
    INTEGRATE = "integrate", _("integration")
    DECIDE = "decide", _("decision")


class ObjectionOutcome(models.TextChoices):
    RAISED = "raised", _("raised")
    INTEGRATED = "integrated", _("integrated into the proposal")
    LIFTED = "lifted", _("withdrawn by its author")
    UPHELD = "upheld", _("upheld: it blocks the proposal")


class Side(models.TextChoices):
    NONE = "none", _("neither for nor against")
    FOR = "for", _("for")
    AGAINST = "against", _("against, or an alternative")


class RemarkType(models.TextChoices):
    QUESTION = "question", _("question of clarification")
    REACTION = "reaction", _("reaction")
    HARMLESS = "harmless", _("has no objection")


class DrawState(models.TextChoices):
    WAITING = "waiting", pgettext_lazy("draw", "waiting")
    RUNNING = "running", pgettext_lazy("draw", "under way")
    DONE = "done", pgettext_lazy("draw", "drawn")
    IMPOSSIBLE = "impossible", pgettext_lazy("draw", "impossible")


class ProjectStage(models.TextChoices):
    DESIGN = "design", _("Under study")
    WORKS = "works", _("Being built")
    BUILT = "built", _("Project completed")
    DROPPED = "dropped", _("Project abandoned")


AGREE = 1
PASS = 0
DISAGREE = -1
VOTES = (AGREE, PASS, DISAGREE)
