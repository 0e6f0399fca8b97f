"""Priorities, states and errors of an SMS."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Priority(models.IntegerChoices):
    """The sending order of messages: the lowest value is sent first."""

    CALL_OUT = 0  # calls in the crisis team; never held back by the daily limit
    SINGLE = 1
    BULK = 2


class Status(models.TextChoices):
    QUEUED = "queued", _("waiting to be sent")
    SENT = "sent", _("sent, delivery not confirmed")
    DELIVERED = "delivered", _("delivered")
    FAILED = "failed", _("not delivered")


class StepState(models.TextChoices):
    """The state of one step of a test SMS."""

    PASSED = "passed", _("step passed")
    QUEUED = "queued", _("still queued")
    WAITING = "waiting", _("no result yet")
    FAILED = "failed", _("step failed")
    BLOCKED = "blocked", _("not reached")
    UNSUPPORTED = "unsupported", _("not possible with this gateway")
    NOT_ASKED = "not_asked", _("not part of this test")


class ErrorType(models.TextChoices):
    """Why an SMS was not delivered, classified by who can fix it."""

    CONFIGURATION = "config", _("the SMS gateway rejects this site’s settings or credentials")
    RIGHT = "right", _("the SMS gateway’s key lacks a right")
    CREDIT = "credit", _("the SMS account has no credit left")
    RATE = "rate", _("the SMS gateway asks this site to slow down")
    UNAVAILABLE = "down", _("the SMS gateway does not respond")
    PHONE_LIMIT = "own_limit", _("the phone that sends the SMS has reached its own sending limit")
    PHONE_ERROR = "own_error", _("the phone that sends the SMS reports a failure, such as no network or no SIM card")
    LIMIT = "limit", _("the daily SMS limit has been reached")
    RECIPIENT = "recipient", _("this number cannot receive the SMS")
    OPTED_OUT = "stop", _("this person replied STOP")
    COUNTRY = "country", _("this site’s SMS sender cannot reach this country")
    TOO_LONG = "too_long", _("the text is too long for the SMS gateway")
    EXPIRED = "expired", _("the SMS could not be sent in time")


# These errors concern one message, and are not retried. Every other error concerns the whole queue.
FINAL_ERRORS = (ErrorType.RECIPIENT, ErrorType.OPTED_OUT, ErrorType.COUNTRY, ErrorType.TOO_LONG, ErrorType.EXPIRED)
# The gateway reports these after it has accepted a message, so accepting another does not prove that they are over.
LATE_ERRORS = (ErrorType.PHONE_LIMIT, ErrorType.PHONE_ERROR)
