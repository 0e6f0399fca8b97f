"""Requests between actors: ties (working relationships) and meetings."""

from typing import Any

from django.db import models
from django.db.models import F, Q
from django.db.models.functions import Greatest, Least
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models.actor import Actor
from boucle.foundation.situations.models import Theme


def _build_request_constraints(name: str) -> list[Any]:
    return [
        models.CheckConstraint(
            condition=~Q(asker=F("asked")),
            name=f"{name}_between_two",
            violation_error_message=_("You cannot send a request to yourself."),
        ),
        models.CheckConstraint(
            condition=Q(answer__in=RequestStatus.values),
            name=f"{name}_answer_known",
            violation_error_message=_("A request is pending or has one of the known answers."),
        ),
        models.CheckConstraint(
            condition=Q(answer=RequestStatus.ASKED, answered_at__isnull=True)
            | (~Q(answer=RequestStatus.ASKED) & Q(answered_at__isnull=False)),
            name=f"{name}_answer_dated",
            violation_error_message=_("An answer has a date; a pending request does not."),
        ),
    ]


class Tie(models.Model):
    """A working relationship between two actors, published once both have confirmed it."""

    asker = models.ForeignKey(Actor, models.CASCADE, related_name="ties_asked")
    asked = models.ForeignKey(Actor, models.CASCADE, related_name="ties_received")
    theme = models.ForeignKey(Theme, models.PROTECT, null=True, blank=True, related_name="+")  # null: in general
    answer = models.CharField(max_length=8, choices=RequestStatus.choices, default=RequestStatus.ASKED)
    asked_at = models.DateTimeField()
    expires_on = models.DateField()
    answered_at = models.DateTimeField(null=True, blank=True)
    secret_hash = models.CharField(max_length=64, unique=True)  # of the recipient's response link

    class Meta:
        ordering = ["-asked_at", "-id"]
        constraints = [
            *_build_request_constraints("tie"),
            models.UniqueConstraint(
                Least("asker", "asked"),
                Greatest("asker", "asked"),
                condition=Q(answer__in=[RequestStatus.ASKED, RequestStatus.ACCEPTED]),
                name="tie_one_at_a_time",
                violation_error_message=_("These two are already connected, or one of them has received the request."),
            ),
        ]
        indexes = [models.Index(fields=["expires_on"], condition=Q(answer=RequestStatus.ASKED), name="tie_expires")]


class Meeting(models.Model):
    """An introduction request. Its message is erased when it is answered or expires."""

    asker = models.ForeignKey(Actor, models.CASCADE, related_name="meetings_asked")
    asked = models.ForeignKey(Actor, models.CASCADE, related_name="meetings_received")
    words = models.CharField(max_length=1000, blank=True)  # the asker's message
    # The lead or fieldwork that the asker takes up.
    about = models.ForeignKey("lifecycle.Contribution", models.SET_NULL, null=True, blank=True, related_name="+")
    answer = models.CharField(max_length=8, choices=RequestStatus.choices, default=RequestStatus.ASKED)
    asked_at = models.DateTimeField()
    expires_on = models.DateField()
    answered_at = models.DateTimeField(null=True, blank=True)
    secret_hash = models.CharField(max_length=64, unique=True)
    form_key = models.UUIDField(unique=True)  # idempotency key

    class Meta:
        ordering = ["-asked_at", "-id"]
        constraints = [
            *_build_request_constraints("meeting"),
            models.CheckConstraint(
                condition=Q(answer=RequestStatus.ASKED) | Q(words=""),
                name="meeting_words_forgotten",
                violation_error_message=_("A message is deleted with its answer."),
            ),
            models.UniqueConstraint(
                Least("asker", "asked"),
                Greatest("asker", "asked"),
                condition=Q(answer=RequestStatus.ASKED),
                name="meeting_one_at_a_time",
                violation_error_message=_("One of these two has asked already."),
            ),
        ]
        indexes = [models.Index(fields=["expires_on"], condition=Q(answer=RequestStatus.ASKED), name="meeting_expires")]
