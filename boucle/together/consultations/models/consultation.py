"""Consultations, their coders and stakeholder groups, and the statements submitted to them."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.enums import Access, ConsentStep, Method, Stage

MIN_CELL_SIZE = 3  # in a group of two, each can infer the other's answer


BUDGET_STAGES: dict[str, object] = {
    Stage.DRAFT: _("ideas under study"),
    Stage.OPEN: _("vote open"),
    Stage.BETWEEN: _("vote ended"),
    Stage.CLOSED: _("vote ended"),
    Stage.DECIDED: _("Delivery of projects"),
}


class Consultation(models.Model):
    """A consultation's method, rule and progress. Its title, text and territory are stored on `contribution`."""

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="consultation")
    method = models.CharField(max_length=8, choices=Method.choices)
    access = models.CharField(max_length=6, choices=Access.choices, default=Access.PANEL)
    stage = models.CharField(max_length=7, choices=Stage.choices, default=Stage.DRAFT)
    step = models.CharField(max_length=9, choices=ConsentStep.choices, blank=True)  # used by consent processes only
    rule = models.JSONField(default=dict)  # set before the first round; see engine.delphi_rule
    rule_hash = models.CharField(max_length=64, blank=True)  # SHA-256 of the rule as it was locked
    rule_locked_at = models.DateTimeField(null=True, blank=True)
    is_anonymous = models.BooleanField(default=True)  # no column links participants to panellists; irreversible
    # The secret key of an anonymous Delphi. It is erased at the close. See `participants.derive_participant_id`.
    link_key = models.UUIDField(null=True, blank=True, editable=False)
    is_hidden = models.BooleanField(default=True)  # results stay hidden until the close
    # True in a crisis: the consultation is one session with two short rounds.
    is_fast = models.BooleanField(default=False)
    minimum_cell = models.PositiveSmallIntegerField(default=5)  # people; smaller groups are hidden everywhere
    electorate = models.PositiveIntegerField(null=True, blank=True)  # recorded at the close, which fixes the verdict
    quorum = models.PositiveIntegerField(null=True, blank=True)  # minimum number of participants
    # Number of people concerned, if they are not the whole territory.
    population = models.PositiveIntegerField(null=True, blank=True)
    seed = models.PositiveIntegerField(default=1)  # public; seeds every random draw
    is_open_to_statements = models.BooleanField(default=False)  # participants may submit their own statements
    facilitator = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    # The facilitator's lines of the report, by key. Nullable, so that SQLite added it without dropping the triggers.
    method_notes = models.JSONField(null=True, blank=True)
    ideas_until = models.DateField(null=True, blank=True)  # last day of a participatory budget's call for ideas
    opened_at = models.DateTimeField(null=True, blank=True)
    closes_at = models.DateTimeField(null=True, blank=True)
    closed_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-pk"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(method__in=Method.values, access__in=Access.values, stage__in=Stage.values),
                name="consultation_words_known",
                violation_error_message=_("A consultation has a known method, access and stage."),
            ),
            models.CheckConstraint(
                condition=models.Q(minimum_cell__gte=MIN_CELL_SIZE),
                name="consultation_cell_hides",
                violation_error_message=_("Groups of fewer than three people are never shown."),
            ),
            models.CheckConstraint(
                condition=models.Q(stage=Stage.DRAFT)
                | (models.Q(rule_locked_at__isnull=False) & ~models.Q(rule_hash="")),
                name="consultation_rule_before_round",
                violation_error_message=_("The decision rule is locked before the first round."),
            ),
            models.CheckConstraint(
                condition=~models.Q(stage__in=[Stage.CLOSED, Stage.DECIDED]) | models.Q(closed_at__isnull=False),
                name="consultation_closed_dated",
                violation_error_message=_("Anything closed must have a date."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title

    @property
    def is_over(self) -> bool:
        return self.stage in (Stage.CLOSED, Stage.DECIDED)

    @property
    def method_label(self) -> str:
        return str(_("Participatory budget")) if self.ideas_until else self.get_method_display()

    @property
    def stage_label(self) -> str:
        if self.ideas_until is None:
            return self.get_stage_display()
        return str(_("call for ideas") if self.accepts_ideas else BUDGET_STAGES[self.stage])

    @property
    def accepts_ideas(self) -> bool:
        return self.opened_at is None and self.ideas_until is not None and clock.today() <= self.ideas_until

    @property
    def has_ended(self) -> bool:
        """Whether the open round's deadline has passed, even if the worker has not closed the round yet."""
        return self.stage == Stage.OPEN and self.closes_at is not None and clock.now() >= self.closes_at


class Coder(models.Model):
    """A user who may label a consultation's open answers by theme. With `is_facilitator`, they also co-facilitate."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="coders")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    is_facilitator = models.BooleanField(default=False)

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["consultation", "user"],
                name="coder_once",
                violation_error_message=_("This person already has access to the answers."),
            )
        ]


class Group(models.Model):
    """A stakeholder group, such as farmers or elected officials, by which results are broken down."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="groups")
    name = models.CharField(max_length=80)
    position = models.PositiveSmallIntegerField(default=0)
    population = models.PositiveIntegerField(null=True, blank=True)  # from the census, to show who is under-represented

    class Meta:
        ordering = ["position", "id"]
        constraints = [models.UniqueConstraint(fields=["consultation", "name"], name="group_name_once")]

    def __str__(self) -> str:
        return self.name


class Statement(models.Model):
    """A sentence submitted by a participant. Once moderators publish it, it becomes an Item that everybody is asked."""

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="statement")
    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="statements")

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.contribution.title
