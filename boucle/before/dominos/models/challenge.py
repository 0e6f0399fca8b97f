"""A public objection to a number in an inventory, and the answer to that objection."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.dominos.models.nodes import Dependency, Service
from boucle.before.dominos.models.provenance import DEPENDENCY_FIGURES, SERVICE_FIGURES, Figure
from boucle.foundation.lifecycle.models import Contribution


class Resolution(models.TextChoices):
    WAITING = "waiting", _("awaiting an answer")
    KEPT = "kept", _("figure kept")
    CHANGED = "changed", _("figure changed")


class Challenge(models.Model):
    """An objection to a numeric value of a service or dependency. The reason is in `contribution.text`.

    `value` is the proposed replacement, if any, in the same format as `Provenance.value`. `resolution` says whether the
    disputed value was changed. A challenge is kept if its dependency is deleted.
    """

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="challenge")
    service = models.ForeignKey(Service, models.CASCADE, related_name="challenges")
    dependency = models.ForeignKey(Dependency, models.SET_NULL, null=True, blank=True, related_name="challenges")
    figure = models.CharField(max_length=10, choices=Figure.choices)
    former = models.CharField(max_length=60, blank=True)  # the value that the challenge's author saw
    value = models.CharField(max_length=60, blank=True)
    source = models.CharField(max_length=300, blank=True)
    resolution = models.CharField(
        max_length=8, choices=Resolution.choices, default=Resolution.WAITING, db_column="fate"
    )
    answer = models.CharField(max_length=1000, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    answered_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(figure__in=[*SERVICE_FIGURES, *DEPENDENCY_FIGURES], resolution__in=Resolution.values),
                name="challenge_words_known",
                violation_error_message=_("A challenge is about a figure of the list."),
            ),
            models.CheckConstraint(
                condition=Q(resolution=Resolution.WAITING, answered_at__isnull=True)
                | (~Q(resolution=Resolution.WAITING) & Q(answered_at__isnull=False)),
                name="challenge_answered_dated",
                violation_error_message=_("An answer has a date."),
            ),
            models.CheckConstraint(
                condition=Q(resolution=Resolution.WAITING) | ~Q(answer=""),
                name="challenge_answer_said",
                violation_error_message=_("Give the author a reason."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title
