"""Names that the facilitator gives to the groups of an opinion map."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.together.consultations.models.consultation import Consultation

MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH = 60, 240


class GroupName(models.Model):
    """The name of an opinion group (people who vote alike).

    `leans` records how the group voted on each statement, compared with everybody, when it was named. It is used to
    find the same group on later maps (see `engine.group_matching`).
    """

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="group_names")
    name = models.CharField(max_length=MAX_NAME_LENGTH)
    sentence = models.CharField(max_length=MAX_SENTENCE_LENGTH, blank=True)
    leans = models.JSONField()
    named_at = models.DateTimeField()
    named_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["consultation", "name"],
                name="group_name_given_once",
                violation_error_message=_("Another group has this name already."),
            )
        ]

    def __str__(self) -> str:
        return self.name
