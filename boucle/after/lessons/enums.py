"""Choices for testimonies, lessons and reviews."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Speaker(models.TextChoices):
    """The role of a testimony's author."""

    RESIDENT = "resident", _("resident")
    FIELD = "field", _("field staff")
    VOLUNTEER = "volunteer", _("volunteer")


class Channel(models.TextChoices):
    FORM = "form", pgettext_lazy("testimony", "by form")
    PHONE = "phone", pgettext_lazy("testimony", "by telephone")
    PAPER = "paper", pgettext_lazy("testimony", "on paper")


class Stage(models.TextChoices):
    """A lesson's progress, independent of its publication state."""

    OBSERVED = "observed", _("Observed")
    ANALYSED = "analysed", _("Analysed")
    DECIDED = "decided", _("Decided")
    UNDER_WAY = "under_way", _("Under way")
    DONE = "done", _("Done, to be verified")
    VERIFIED = "verified", _("Verified and closed")
    REFUSED = "refused", pgettext_lazy("lesson", "Not adopted")


FINAL_STAGES = (Stage.VERIFIED, Stage.REFUSED)


class Loop(models.TextChoices):
    """How deep a lesson goes, in terms of single-loop and double-loop learning (Argyris and Schön, 1978)."""

    SINGLE = "single", _("a procedure must be corrected (single loop)")
    DOUBLE = "double", _("an assumption, a goal or a rule must be reconsidered (double loop)")
    LEARNING = "learning", _("the debrief method itself must change")


class Degree(models.IntegerChoices):
    """Scale for novelty and severity."""

    LOW = 1, pgettext_lazy("degree", "low")
    MEDIUM = 2, pgettext_lazy("degree", "medium")
    HIGH = 3, pgettext_lazy("degree", "high")


class Verdict(models.TextChoices):
    ACCEPTED = "accepted", _("accepted")
    AMENDED = "amended", _("accepted with changes")
    REFUSED = "refused", pgettext_lazy("decision", "refused")


class Target(models.TextChoices):
    """The kind of thing that is changed because of a lesson."""

    SECTION = "section", _("a section of a plan")
    TASK = "task", _("a task of a plan")
    RECORD = "record", _("a contact or a place of a plan")
    RULE = "rule", _("a rule, an agreement")
    TRAINING = "training", _("training")
    EQUIPMENT = "equipment", _("equipment")


class Method(models.TextChoices):
    """How a change was verified."""

    EXERCISE = "exercise", _("exercise")
    RETEST = "retest", _("repeat test")
    EVENT = "event", _("real event")
    INDICATOR = "indicator", _("indicator")


class ReviewFormat(models.TextChoices):
    """The format of a review meeting. The values match the names in `catalogue.formats`."""

    DEBRIEF = "debrief", _("half-day debrief")
    GROUP = "group", _("working group")
    INTERVIEWS = "interviews", _("interviews")
    INTRA = "intra", _("in-crisis review")
