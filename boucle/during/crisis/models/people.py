"""Answers to an evacuation that wait for a list, and who read the list of people."""

from django.conf import settings
from django.db import models

from boucle.during.cases.enums import CaseStatus
from boucle.during.mutual_aid.models import Need
from boucle.foundation.situations.models import Situation

USER = settings.AUTH_USER_MODEL


class Declaration(models.Model):
    """An answer to an evacuation that no list could take. It waits as a request for help, until a room accepts it."""

    need = models.OneToOneField(Need, models.CASCADE, primary_key=True, related_name="declaration")
    status = models.CharField(max_length=9, choices=CaseStatus.choices)
    size = models.PositiveIntegerField()  # 0: not known


class CaseAccess(models.Model):
    """An access log entry, written when names from the list of people are shown."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="case_accesses")
    user = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    team = models.CharField(max_length=60, blank=True)
    case_ids = models.JSONField(default=list)
    at = models.DateTimeField()

    class Meta:
        ordering = ["-id"]
