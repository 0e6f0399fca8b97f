"""Field teams and their members, who work without an account."""

from django.db import models
from django.urls import reverse

from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation


class Team(models.Model):
    """A crisis has one team of each name, whatever its capitals and accents. Its tasks have that name as their role."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="teams")
    name = models.CharField(max_length=60)
    streets = models.JSONField(default=list)
    link_key = models.CharField(max_length=64, blank=True)  # the secret in its link; empty once disabled
    # Two crises that merge may each have had this team. The second row stays, so that its printed link still works.
    merged_into = models.ForeignKey("self", models.CASCADE, null=True, blank=True, related_name="merged")

    class Meta:
        ordering = ["name", "id"]

    @property
    def path(self) -> str:
        """The team's private link, or "" if it is disabled."""
        return reverse("crisis:doors", args=[self.pk, self.link_key]) if self.link_key else ""


class TeamMember(models.Model):
    """Somebody who joined a team with their mobile number. Deleting `contact` deletes this row."""

    team = models.ForeignKey(Team, models.CASCADE, related_name="members")
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="team_member")
    joined_at = models.DateTimeField()
    form_key = models.UUIDField(unique=True)  # idempotency key

    class Meta:
        ordering = ["id"]
