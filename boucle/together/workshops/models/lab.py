"""The standing panel: its members, their subjects, and what it was invited to."""

from uuid import uuid4

from django.db import models

from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.models import Consultation, Panellist
from boucle.together.workshops.enums import (
    LabGroup,
)
from boucle.together.workshops.models.workshop import Workshop


class Lab(models.Model):
    """A territory's living lab: a standing panel, invited to successive consultations and workshops."""

    territory = models.OneToOneField(Territory, models.PROTECT, primary_key=True, related_name="lab")
    purpose = models.TextField(max_length=2000)  # Markdown
    is_recruiting = models.BooleanField(default=True)
    wanted = models.JSONField(default=list)  # the profiles to represent: [name, number of people]

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.territory.name


class LabMember(models.Model):
    lab = models.ForeignKey(Lab, models.CASCADE, related_name="members")
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="lab_member")  # its purge ends the membership
    uid = models.UUIDField(default=uuid4, unique=True)  # signed in the private link
    group = models.CharField(max_length=13, choices=LabGroup.choices)
    role = models.CharField(max_length=80, blank=True)  # neighbourhood or occupation
    profile = models.CharField(max_length=80, blank=True)  # one of `Lab.wanted`
    is_confirmed = models.BooleanField(default=False)
    panellists = models.ManyToManyField(Panellist, related_name="+", blank=True)  # never linked to answers

    class Meta:
        ordering = ["id"]


class LabSubject(models.Model):
    """A subject that a member raised. Its text is never public."""

    member = models.ForeignKey(LabMember, models.CASCADE, related_name="subjects")
    text = models.TextField(max_length=2000)
    raised_at = models.DateTimeField()
    answer = models.TextField(max_length=2000, blank=True)
    public_title = models.CharField(max_length=120, blank=True)  # if set, the answer is published under it

    class Meta:
        ordering = ["-id"]


class LabActivity(models.Model):
    """A consultation or a workshop to which the panel was invited."""

    lab = models.ForeignKey(Lab, models.CASCADE, related_name="activities")
    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="+")
    invited = models.ManyToManyField(LabMember, related_name="activities", blank=True)
    outcome = models.TextField(max_length=2000, blank=True)  # what changed, in the coordinator's words

    class Meta:
        ordering = ["-id"]
        constraints = [models.UniqueConstraint(fields=["lab", "contribution"], name="lab_activity_once")]

    def __str__(self) -> str:
        return self.contribution.title

    @property
    def consultation(self) -> Consultation | None:
        return getattr(self.contribution, "consultation", None)

    @property
    def workshop(self) -> Workshop | None:
        return getattr(self.contribution, "workshop", None)

    @property
    def is_over(self) -> bool:
        return self.consultation.is_over if self.consultation else bool(self.workshop and self.workshop.ended_at)
