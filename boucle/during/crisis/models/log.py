"""The append-only log: the database rejects deletions, and any update but the masking of words."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import Channel, CoordinationPhase, Direction, EntryKind, Priority
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.signals import Signal
from boucle.foundation.core import ids, viewer
from boucle.foundation.privacy import notes

USER = settings.AUTH_USER_MODEL


class LogEntry(models.Model):
    uid = models.UUIDField(unique=True, default=ids.uuid7)  # client-generated idempotency key
    room = models.ForeignKey(Room, models.PROTECT, related_name="entries")
    number = models.PositiveIntegerField()  # from 1, gapless
    kind = models.CharField(max_length=8, choices=EntryKind.choices, default=EntryKind.NOTE)
    happened_at = models.DateTimeField()
    written_at = models.DateTimeField()  # when it reached the server
    direction = models.CharField(max_length=6, choices=Direction.choices, default=Direction.INSIDE)
    channel = models.CharField(max_length=5, choices=Channel.choices, blank=True)
    sender = models.CharField(max_length=120, blank=True)  # a function or a place rather than a name
    recipient = models.CharField(max_length=120, blank=True)
    text = models.TextField(max_length=4000)
    priority = models.PositiveSmallIntegerField(choices=Priority.choices, default=Priority.NORMAL)
    reason = models.CharField(max_length=1000, blank=True)  # decisions only
    rests_on = models.CharField(max_length=500, blank=True)  # a decision's basis: "line 12, signal 4"
    due_at = models.DateTimeField(null=True, blank=True)  # when an open entry must be reviewed
    asked_roles = models.JSONField(default=list)  # roles that must acknowledge it
    # The decision, promise or question that this entry resolves.
    settles = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="settled_by")
    signal = models.ForeignKey(Signal, models.PROTECT, null=True, blank=True, related_name="entries")
    # Whether its author was asked if somebody is in danger. It is open until answered. Null in older entries.
    is_danger_asked = models.BooleanField(null=True, editable=False)
    # SQLite adds a column that is not null by rebuilding the table, which drops its append-only triggers.
    phase = models.CharField(max_length=10, choices=CoordinationPhase.choices, blank=True, null=True)
    role = models.CharField(max_length=60, blank=True)  # the author's
    written_by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")  # null: system entry

    class Meta:
        ordering = ["-number"]
        constraints = [
            models.UniqueConstraint(fields=["room", "number"], name="log_number_once"),
            models.CheckConstraint(
                condition=~Q(text=""), name="log_said", violation_error_message=_("Describe what happened.")
            ),
            models.CheckConstraint(
                condition=~Q(kind=EntryKind.DECISION) | (~Q(reason="") & ~Q(sender="")),
                name="log_decision_reasoned",
                violation_error_message=_("A decision must state who took it and why."),
            ),
            models.CheckConstraint(
                condition=Q(kind__in=EntryKind.values, direction__in=Direction.values),
                name="log_words_known",
                violation_error_message=_("Select an entry type from the list."),
            ),
        ]
        indexes = [
            models.Index(fields=["room", "happened_at"], name="log_happened"),
            models.Index(fields=["room", "written_at"], name="log_written"),
            models.Index(fields=["room", "kind", "number"], name="log_kind"),
            models.Index(fields=["room", "number"], condition=~Q(asked_roles=[]), name="log_asked"),
            models.Index(fields=["room"], condition=Q(is_danger_asked=True), name="log_danger_asked"),
        ]

    def __str__(self) -> str:
        return f"{self.number}. {self.text[:60]}"

    @property
    def is_publication(self) -> bool:
        return self.channel == Channel.WEB and self.direction != Direction.IN

    @property
    def is_private(self) -> bool:
        """Whether it may quote a resident, or mentions an illness or a door code."""
        return not self.is_publication and bool(self.signal_id or notes.list_mentions(f"{self.text}\n{self.reason}"))

    @property
    def discreet_text(self) -> str:
        signal = f"{_('Signal')} n° {self.signal_id} · " if self.signal_id else ""
        return f"{signal}{viewer.WITHHELD}"

    @property
    def shown_text(self) -> str:
        return self.discreet_text if viewer.hides_notes() and self.is_private else self.text

    @property
    def shown_reason(self) -> str:
        return "" if viewer.hides_notes() and self.is_private else self.reason


class Strike(models.Model):
    """Marks an entry as struck out, with a reason. The entry stays readable; `correction` replaces it."""

    entry = models.OneToOneField(LogEntry, models.PROTECT, related_name="strike")
    correction = models.OneToOneField(LogEntry, models.PROTECT, null=True, blank=True, related_name="corrects")
    reason = models.CharField(max_length=300)
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.PROTECT, null=True, related_name="+")

    class Meta:
        ordering = ["at"]
        constraints = [
            models.CheckConstraint(
                condition=~Q(reason=""),
                name="strike_reasoned",
                violation_error_message=_("Enter the reason for striking it out."),
            )
        ]


class Tick(models.Model):
    """A role's acknowledgement that it has read an entry or done what it asks."""

    entry = models.ForeignKey(LogEntry, models.PROTECT, related_name="ticks")
    role = models.CharField(max_length=60)
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.PROTECT, null=True, related_name="+")

    class Meta:
        ordering = ["at"]
        constraints = [models.UniqueConstraint(fields=["entry", "role"], name="tick_once")]


class LogFile(models.Model):
    """An attachment to a log entry. Photos are re-encoded without metadata."""

    entry = models.ForeignKey(LogEntry, models.PROTECT, related_name="files")
    name = models.CharField(max_length=120)
    type = models.CharField(max_length=80)
    content = models.BinaryField()
    size = models.PositiveIntegerField()

    class Meta:
        ordering = ["id"]
