"""Remarks and proposed changes on sections."""

from functools import cached_property

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import NoteResolution, NoteType, Speaker
from boucle.before.plans.models.section import Measure, Section
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import LinkType, Origin, State
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet

UNANSWERED = (NoteResolution.WAITING,)


class Note(models.Model):
    """A remark or proposed change on a section.

    Its text is in its contribution. `resolution` records whether it was answered, accepted or declined.
    """

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="note")
    section = models.ForeignKey(Section, models.PROTECT, related_name="notes")
    revision = models.PositiveIntegerField(default=1)  # number of the section revision that the note's author read
    type = models.CharField(max_length=6, choices=NoteType.choices, default=NoteType.REMARK, db_column="variety")
    passage = models.CharField(max_length=300, blank=True)  # quoted from the section
    proposed = models.TextField(max_length=8000, blank=True)  # Markdown: replacement text
    # Set if it proposes a task rather than a text: see `notes.tasks.queries.PlannedTask`. `proposed` is then its title.
    task = models.JSONField(null=True, blank=True)
    # Set if it proposes a contact or a place: {"id": the record that it changes, or None for a new one}.
    record = models.JSONField(null=True, blank=True)
    is_private = models.BooleanField(default=False, db_default=False)  # a remark among the crisis staff
    former_task = models.JSONField(null=True, blank=True)  # dated copy of the task that it changes
    measure = models.ForeignKey(Measure, models.SET_NULL, null=True, blank=True, related_name="+")
    speaker = models.CharField(max_length=8, choices=Speaker.choices, default=Speaker.RESIDENT)
    resolution = models.CharField(
        max_length=8, choices=NoteResolution.choices, default=NoteResolution.WAITING, db_column="fate"
    )
    answer = models.CharField(max_length=1000, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    answered_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    taken_into = models.ForeignKey(Section, models.SET_NULL, null=True, blank=True, related_name="notes_taken")

    objects = KindQuerySet.as_manager()

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(resolution__in=UNANSWERED, answered_at__isnull=True)
                | (~Q(resolution__in=UNANSWERED) & Q(answered_at__isnull=False)),
                name="note_answered_dated",
                violation_error_message=_("An answer has a date."),
            ),
            models.CheckConstraint(
                condition=Q(resolution__in=[NoteResolution.WAITING, NoteResolution.TAKEN]) | ~Q(answer=""),
                name="note_answer_said",
                violation_error_message=_("Give the author a reason."),
            ),
            models.CheckConstraint(
                condition=~Q(type=NoteType.CHANGE) | ~Q(proposed=""),
                name="note_change_written",
                violation_error_message=_("A proposed change must include a text."),
            ),
            models.CheckConstraint(
                condition=Q(type__in=NoteType.values, resolution__in=NoteResolution.values, speaker__in=Speaker.values),
                name="note_words_known",
                violation_error_message=_("A note is a remark or a change."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title

    @property
    def is_public(self) -> bool:
        return self.contribution.is_public and self.section.plan.is_public

    @property
    def changes_text(self) -> bool:
        return self.type == NoteType.CHANGE and not self.is_internal

    @property
    def is_internal(self) -> bool:
        """Whether it is never published: a remark among staff, or a task or a record, which may quote private lists."""
        return self.is_private or self.task is not None or self.record is not None

    @property
    def type_label(self) -> str:
        if self.record:
            return str(_("proposed contact or place"))
        return str(_("proposed task") if self.task else self.get_type_display())

    @property
    def awaits_moderation(self) -> bool:
        return self.contribution.state == State.PROPOSED and self.contribution.origin != Origin.STAFF

    @cached_property
    def source(self) -> Contribution | None:
        """The lesson, workshop or consultation that proposed the change."""
        if (self.type, self.speaker) != (NoteType.CHANGE, Speaker.OTHER):
            return None
        links = self.contribution.links_out.all()
        return next((link.target for link in links if link.type == LinkType.LEARNT_FROM), None)

    @property
    def source_label(self) -> str:
        if self.is_private:
            return str(_("Crisis team only"))
        return str(registry.get_kind(self.source.kind).label if self.source else self.get_speaker_display())

    @property
    def source_url(self) -> str:
        source = self.source
        return reverse(registry.get_kind(source.kind).url_name, args=[source.reference]) if source else ""
