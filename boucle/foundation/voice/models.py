"""The calls that the machine makes."""

import uuid

from django.db import models
from django.utils.translation import gettext as _

from boucle.foundation.territories.models import Territory
from boucle.foundation.voice.enums import Outcome, Problem, Purpose


class Call(models.Model):
    """One attempt to ring one number. It waits until `placed_at`, and holds a line until `ended_at`."""

    uid = models.UUIDField(default=uuid.uuid4, unique=True)  # names it to the provider
    dedupe = models.CharField(max_length=120, unique=True)
    purpose = models.CharField(max_length=11, choices=Purpose.choices)
    # The id of the case, recipient, member or subscriber. No foreign key: their packages are above this one.
    reference = models.BigIntegerField(default=0)
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    number = models.CharField(max_length=20, blank=True)  # E.164
    language = models.CharField(max_length=2)
    text = models.TextField(blank=True)
    created_at = models.DateTimeField()  # when its text was true
    due_at = models.DateTimeField()
    placed_at = models.DateTimeField(null=True, blank=True)
    provider_id = models.CharField(max_length=80, blank=True)
    news_at = models.DateTimeField(null=True, blank=True)  # the provider's last word about it
    ended_at = models.DateTimeField(null=True, blank=True)
    outcome = models.CharField(max_length=10, choices=Outcome.choices, blank=True)
    problem = models.CharField(max_length=7, choices=Problem.choices, blank=True)
    detail = models.CharField(max_length=60, blank=True)  # of the problem: a status code or an exception's type
    key = models.CharField(max_length=1, blank=True)

    class Meta:
        ordering = ["id"]
        indexes = [
            models.Index(fields=["reference", "purpose"], name="call_reference"),
            models.Index(fields=["id"], condition=models.Q(ended_at=None), name="call_open"),
            models.Index(fields=["placed_at"], name="call_placed"),
            models.Index(fields=["news_at"], name="call_news"),
            models.Index(fields=["ended_at"], condition=~models.Q(problem=""), name="call_problem"),
        ]

    @property
    def result(self) -> str:
        if self.key:
            return _("key %(key)s pressed") % {"key": self.key}
        if self.ended_at is None:
            return _("ringing") if self.placed_at else _("waiting for a line")
        return str(self.get_problem_display() or self.get_outcome_display())
