"""A territory's inventory of services and dependencies."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.territories.models import Territory


class Inventory(models.Model):
    """A territory's services and their dependencies. Every write increases `revision`, which invalidates results."""

    territory = models.ForeignKey(Territory, models.PROTECT, related_name="inventories")
    slug = models.SlugField(max_length=60, unique=True)
    name = models.CharField(max_length=120)
    introduction = models.TextField(max_length=4000, blank=True)  # Markdown
    form_key = models.UUIDField(null=True, blank=True, unique=True)
    revision = models.PositiveBigIntegerField(default=0)
    created_at = models.DateTimeField()
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")
    opened_at = models.DateTimeField(null=True, blank=True)  # null while unpublished

    class Meta:
        ordering = ["name", "id"]
        constraints = [
            models.CheckConstraint(
                condition=~models.Q(name=""),
                name="inventory_named",
                violation_error_message=_("Enter the inventory name."),
            )
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def is_open(self) -> bool:
        return self.opened_at is not None
