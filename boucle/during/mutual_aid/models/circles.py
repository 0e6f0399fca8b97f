"""Circles of neighbours."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.territories.models import Territory


class Circle(models.Model):
    """A group of neighbours in a building, street or village, joined with the code on its poster."""

    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=80)
    code = models.CharField(max_length=6, unique=True)
    # Set after a removal, because the removed member still knows the code.
    needs_approval = models.BooleanField(default=False)
    opened_at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]


class Member(models.Model):
    circle = models.ForeignKey(Circle, models.CASCADE, related_name="members")
    nickname = models.CharField(max_length=40)
    secret_hash = models.CharField(max_length=64, unique=True)  # the secret is in a cookie
    keeps = models.BooleanField(default=False)  # moderator: may delete notes
    is_pending = models.BooleanField(default=False)  # awaits approval, and cannot read
    joined_at = models.DateTimeField()

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["circle", "nickname"],
                name="member_nickname_once",
                violation_error_message=_("Somebody here has this nickname: choose another one."),
            )
        ]


class CircleNote(models.Model):
    """A message in a circle; deleted after two months."""

    circle = models.ForeignKey(Circle, models.CASCADE, related_name="notes")
    member = models.ForeignKey(Member, models.CASCADE, related_name="notes")
    # The note that this one replies to.
    answers = models.ForeignKey("self", models.CASCADE, null=True, blank=True, related_name="replies")
    text = models.CharField(max_length=1000)
    at = models.DateTimeField()
    is_urgent = models.BooleanField(default=False)
    # Set on the first note of a thread that was copied into an urgent need for staff.
    need = models.ForeignKey("exchange.Need", models.SET_NULL, null=True, blank=True, related_name="circle_notes")
    is_settled = models.BooleanField(default=False)  # marked resolved by its author

    class Meta:
        ordering = ["pk"]
