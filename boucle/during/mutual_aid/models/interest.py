"""Calls for expressions of interest, with which a service seeks offers (such as venues), and their applications."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class InterestCall(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    title = models.CharField(max_length=120)
    text = models.TextField(max_length=4000)  # Markdown
    criteria = models.JSONField(default=list)  # questions, each answered and scored separately
    closes_on = models.DateField()  # inclusive
    created_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    created_at = models.DateTimeField()
    decided_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-pk"]


class Application(models.Model):
    """An application to a call for interest. The sender's details are in the contact."""

    call = models.ForeignKey(InterestCall, models.CASCADE, related_name="applications")
    contact = models.ForeignKey(Contact, models.SET_NULL, null=True, blank=True, related_name="+")
    organisation = models.CharField(max_length=120)
    answers = models.JSONField(default=list)  # in the order of the criteria
    marks = models.JSONField(default=list)  # from 0 to 3, in the same order
    is_picked = models.BooleanField(default=False)  # ticked on the grid, before the decision
    is_chosen = models.BooleanField(null=True)  # null until decided
    reason = models.CharField(max_length=500, blank=True)
    form_key = models.UUIDField(unique=True)  # idempotency key
    sent_at = models.DateTimeField()

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(is_chosen__isnull=True) | ~Q(reason=""),
                name="application_decided_reasoned",
                violation_error_message=_("Each response must be given a reason."),
            )
        ]

    @property
    def total(self) -> int:
        return sum(self.marks)
