"""Panel draws. Each is computed in the background, and stores everyone's chance of being selected."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.together.consultations.enums import DrawState
from boucle.together.consultations.models.consultation import Consultation


class Draw(models.Model):
    """A panel draw, unique for its files, seed and size.

    The pool may hold personal data, so it is erased after the draw. The names and emails of those drawn are erased a
    few days later.
    """

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="draws")
    digest = models.CharField(max_length=64)  # SHA-256 of both file hashes, the seed and the size
    seed = models.PositiveIntegerField()
    size = models.PositiveIntegerField()
    pool_size = models.PositiveIntegerField()
    pool_print = models.CharField(max_length=64)  # SHA-256 of the uploaded file
    quotas_print = models.CharField(max_length=64)
    categories = models.JSONField()  # names, in the order of the values in `pool`
    quotas = models.JSONField()  # [category, value, least, most], see engine.quotas
    pool = models.JSONField(default=dict)  # id: values
    people = models.JSONField(default=dict)  # id: [name, email, group]
    state = models.CharField(max_length=10, choices=DrawState.choices, default=DrawState.WAITING)
    found = models.JSONField(null=True, blank=True)  # engine.sortition.DrawnPanel, plus "seats" per quota
    refusal = models.JSONField(null=True, blank=True)  # [message, values]: why the draw is infeasible
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    asked_at = models.DateTimeField()
    # The worker's last heartbeat. Another worker claims the draw if this is too old.
    taken_at = models.DateTimeField(null=True, blank=True)
    finished_at = models.DateTimeField(null=True, blank=True)
    names_until = models.DateTimeField(null=True, blank=True)  # when a finished draw's `people` is erased

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.UniqueConstraint(
                fields=["consultation", "digest"],
                name="draw_once",
                violation_error_message=_("This draw has already been requested."),
            ),
            models.CheckConstraint(
                condition=models.Q(state__in=DrawState.values),
                name="draw_state_known",
                violation_error_message=_("Unknown draw state."),
            ),
            models.CheckConstraint(
                condition=~models.Q(state__in=[DrawState.DONE, DrawState.IMPOSSIBLE])
                | models.Q(finished_at__isnull=False),
                name="draw_finished_dated",
                violation_error_message=_("A draw that is finished has a date."),
            ),
        ]

    @property
    def is_finished(self) -> bool:
        return self.finished_at is not None
