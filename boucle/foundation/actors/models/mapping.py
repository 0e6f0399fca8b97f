"""A territory's map of actors, which only its coordinators see."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.enums import RelationType, Role
from boucle.foundation.actors.models.actor import Actor
from boucle.foundation.territories.models import Territory


class Stakeholder(models.Model):
    """An actor listed by a coordinator. It is not a contribution, so no list, index or export can publish it."""

    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=120)
    role = models.CharField(max_length=12, choices=Role.choices)
    is_person = models.BooleanField(default=False)
    phone = models.CharField(max_length=100, blank=True, default="")
    # What the actor does in each `Phase`.
    before = models.CharField(max_length=300, blank=True)
    during = models.CharField(max_length=300, blank=True)
    after = models.CharField(max_length=300, blank=True)
    profile = models.ForeignKey(Actor, models.SET_NULL, null=True, blank=True, related_name="+")
    # Set if the profile was created from the map: how consent was given, and who recorded it.
    consent_note = models.CharField(max_length=200, blank=True)
    consent_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    updated_on = models.DateField()

    class Meta:
        ordering = ["name", "id"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_listed(self) -> bool:
        return self.profile is not None and self.profile.contribution.is_public

    @property
    def has_recorded_consent(self) -> bool:
        return self.profile_id is not None and bool(self.consent_note)


class Relation(models.Model):
    source = models.ForeignKey(Stakeholder, models.CASCADE, related_name="+")
    target = models.ForeignKey(Stakeholder, models.CASCADE, related_name="+")
    type = models.CharField(max_length=10, choices=RelationType.choices)

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(fields=["source", "target", "type"], name="relation_once"),
            models.CheckConstraint(
                condition=~Q(source=F("target")),
                name="relation_between_two",
                violation_error_message=_("Select two different actors of this map."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.source} {self.get_type_display()} {self.target}"
