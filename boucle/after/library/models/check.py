"""The latest result of checking a link."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import LinkState


class Check(models.Model):
    """The latest result of checking a URL, shared by all the articles that link to it."""

    address = models.CharField(max_length=1000, unique=True)
    state = models.CharField(max_length=7, choices=LinkState.choices)
    answer = models.CharField(max_length=120, blank=True)  # "404", or the network error
    failures = models.PositiveSmallIntegerField(default=0)  # consecutive
    at = models.DateTimeField()

    class Meta:
        ordering = ["address"]
        constraints = [
            models.CheckConstraint(
                condition=Q(state__in=LinkState.values),
                name="check_state_known",
                violation_error_message=_("A link is valid, redirected or broken."),
            )
        ]
        indexes = [models.Index(fields=["at"], name="library_check_at")]

    def __str__(self) -> str:
        return f"{self.state} {self.address}"
