"""Invited people. In an anonymous consultation, no column links them to their answers."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contact
from boucle.together.consultations.models.consultation import Consultation, Group
from boucle.together.consultations.models.rounds import Round


class Panellist(models.Model):
    """A person invited to a consultation. Their name and email are in `Contact`.

    The row stores dates but no times, because a time could link the person to a ballot. In an anonymous consultation,
    `came_on` and `left_on` hold the invitation date, because the real date would reveal the round in which the person
    came or left.
    """

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="panel")
    group = models.ForeignKey(Group, models.PROTECT, null=True, blank=True, related_name="panel")
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="panellist")
    code_hash = models.CharField(max_length=64, unique=True)  # first code; later ones are PanelPass rows
    key = models.UUIDField(null=True, blank=True, unique=True)  # participant id; always null if anonymous
    invited_on = models.DateField(null=True, blank=True)
    came_on = models.DateField(null=True, blank=True)  # first opened the private link
    reminded_on = models.DateField(null=True, blank=True)  # cleared when the round closes, if anonymous
    left_on = models.DateField(null=True, blank=True)  # opted out or was removed
    # True once the panellist has given an answer that counts, in any round.
    has_said = models.BooleanField(default=False)
    is_struck = models.BooleanField(default=False)  # removed by the facilitator, as opposed to having opted out

    class Meta:
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(is_struck=False) | models.Q(left_on__isnull=False),
                name="panellist_struck_left",
                violation_error_message=_("Anyone removed from the panel has left it."),
            )
        ]

    @property
    def is_out(self) -> bool:
        """Whether the panellist is shown as having left. An anonymous consultation shows removals but not opt-outs."""
        return self.is_struck if self.consultation.is_anonymous else self.left_on is not None


class PanelPass(models.Model):
    """An additional access code for a panellist. Each email to the panellist carries a new code.

    In an anonymous consultation other panellists get decoy rows at the same time, so that row counts do not reveal who
    lost an email or was reminded (see `ballots.actions.participants`).
    """

    panellist = models.ForeignKey(Panellist, models.CASCADE, related_name="passes")
    code_hash = models.CharField(max_length=64, unique=True)

    class Meta:
        ordering = ["id"]


class Attendance(models.Model):
    """Records that a panellist submitted a ballot in a round, but not when or what.

    In an anonymous consultation these rows are only used for reminders, and are deleted when the round closes.
    """

    panellist = models.ForeignKey(Panellist, models.CASCADE, related_name="attendances")
    round = models.ForeignKey(Round, models.CASCADE, related_name="attendances")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["panellist", "round"],
                name="attendance_once",
                violation_error_message=_("This person already took part in this round."),
            )
        ]


class Turnout(models.Model):
    """The number of ballots that a group submitted in a round.

    These rows replace the Attendance rows when an anonymous round closes. Groups too small to show are pooled in a row
    without a group.
    """

    round = models.ForeignKey(Round, models.CASCADE, related_name="turnouts")
    group = models.ForeignKey(Group, models.PROTECT, null=True, blank=True, related_name="+")
    sent = models.PositiveIntegerField()

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(fields=["round", "group"], name="turnout_once"),
            models.UniqueConstraint(
                fields=["round"], condition=models.Q(group__isnull=True), name="turnout_without_group_once"
            ),
        ]
