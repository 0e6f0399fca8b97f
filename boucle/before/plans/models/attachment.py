"""Files attached to a plan."""

from django.conf import settings
from django.db import models

from boucle.before.plans.models.plan import Plan


class Attachment(models.Model):
    """A file visible to crisis staff only. `plan` is null for an upload whose import is not confirmed yet."""

    plan = models.ForeignKey(Plan, models.CASCADE, null=True, blank=True, related_name="attachments")
    name = models.CharField(max_length=120)
    content = models.BinaryField()
    created_at = models.DateTimeField()
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name
