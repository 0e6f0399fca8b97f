"""Tasks, their history, their evidence files and their assignments to contacts."""

from typing import Self

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import ids
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.enums import OPEN_STATUSES, TaskStatus
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class TaskQuerySet(models.QuerySet["Task"]):
    def open(self) -> Self:
        return self.filter(status__in=OPEN_STATUSES)


class Task(models.Model):
    uid = models.UUIDField(unique=True, default=ids.uuid7, editable=False)
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="tasks")
    situation = models.ForeignKey(Situation, models.PROTECT, null=True, blank=True, related_name="tasks")
    origin = models.ForeignKey(Contribution, models.PROTECT, null=True, blank=True, related_name="tasks")
    title = models.CharField(max_length=160)
    detail = models.TextField(max_length=2000, blank=True)  # Markdown
    role = models.CharField(max_length=60, blank=True)  # assigned role: "Logistics", "Rescue"
    owner = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="tasks")
    means = models.CharField(max_length=300, blank=True)  # money, people, equipment that it needs
    place = models.CharField(max_length=200, blank=True, default="")
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    is_rescue = models.BooleanField(default=False)  # rescue tasks are listed first, whatever their deadline
    is_refused = models.BooleanField(default=False)  # its assignee cannot do it, and nobody has taken over yet
    status = models.CharField(max_length=9, choices=TaskStatus.choices, default=TaskStatus.TO_DO, db_column="standing")
    evidence = models.CharField(max_length=1000, blank=True)  # text or URL; an open task may already have some
    reason = models.CharField(max_length=500, blank=True)  # why it was dropped
    form_key = models.UUIDField(null=True, blank=True, unique=True)  # idempotency key
    created_at = models.DateTimeField()
    created_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    ended_at = models.DateTimeField(null=True, blank=True)
    ended_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")

    objects = TaskQuerySet.as_manager()

    class Meta:
        ordering = [models.F("due_at").asc(nulls_last=True), "id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(status__in=TaskStatus.values),
                name="task_standing_known",
                violation_error_message=_("A task is to do, under way, done or dropped."),
            ),
            models.CheckConstraint(
                condition=~models.Q(title=""),
                name="task_titled",
                violation_error_message=_("Enter the action to take."),
            ),
            models.CheckConstraint(
                condition=models.Q(owner__isnull=False) | ~models.Q(role="") | ~models.Q(status__in=OPEN_STATUSES),
                name="task_owned",
                violation_error_message=_("Select an owner: a person or a role."),
            ),
            models.CheckConstraint(
                condition=models.Q(status__in=OPEN_STATUSES, ended_at__isnull=True)
                | (~models.Q(status__in=OPEN_STATUSES) & models.Q(ended_at__isnull=False)),
                name="task_ended_dated",
                violation_error_message=_("A completed or dropped task must have a date."),
            ),
            models.CheckConstraint(
                condition=~models.Q(status=TaskStatus.DROPPED) | ~models.Q(reason=""),
                name="task_dropped_reasoned",
                violation_error_message=_("Enter a reason for dropping it."),
            ),
        ]
        indexes = [
            models.Index(fields=["situation", "due_at"], name="task_situation"),
            models.Index(fields=["owner", "due_at"], condition=models.Q(status__in=OPEN_STATUSES), name="task_owner"),
            models.Index(
                fields=["territory", "due_at"], condition=models.Q(status__in=OPEN_STATUSES), name="task_territory"
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def version(self) -> str:
        """The status and owner as one string. Forms send it back, so that concurrent changes are detected."""
        return f"{self.status}:{self.owner_id or ''}"

    @property
    def is_open(self) -> bool:
        return self.status in OPEN_STATUSES


class Entrusted(models.Model):
    """A task's assignment to a contact without an account, who responds by private link."""

    task = models.ForeignKey(Task, models.CASCADE, related_name="entrusted")
    contact = models.ForeignKey(Contact, models.CASCADE, related_name="entrusted")
    at = models.DateTimeField()

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["task", "contact"], name="task_entrusted_once")]


class Step(models.Model):
    """An entry in a task's history. `source` and `target` are its status before and after."""

    task = models.ForeignKey(Task, models.PROTECT, related_name="steps")
    number = models.PositiveSmallIntegerField()  # 1 is the creation
    source = models.CharField(max_length=9, choices=TaskStatus.choices, blank=True)
    target = models.CharField(max_length=9, choices=TaskStatus.choices)
    at = models.DateTimeField()
    # `by` is null for the system, or for a contact without an account.
    by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")
    role = models.CharField(max_length=60, blank=True)  # assignee from this step on
    owner = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")
    note = models.CharField(max_length=1000, blank=True)  # evidence or reason

    class Meta:
        ordering = ["task", "number"]
        constraints = [
            models.UniqueConstraint(fields=["task", "number"], name="task_step_once"),
            models.CheckConstraint(
                condition=models.Q(target__in=TaskStatus.values),
                name="task_step_known",
                violation_error_message=_("A task is to do, under way, done or dropped."),
            ),
        ]


class EvidenceFile(models.Model):
    """A photo or document that shows what was done for a task. Photos are re-encoded without metadata."""

    task = models.ForeignKey(Task, models.CASCADE, related_name="files")
    name = models.CharField(max_length=120)
    type = models.CharField(max_length=80)
    content = models.BinaryField()
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name
