"""Why a call is made, how it ends, and what stops all calls."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

YES, NO = "1", "2"  # the keys. What each means depends on the purpose, and NO outweighs YES.


class Purpose(models.TextChoices):
    """In the order in which free lines are given."""

    EMERGENCY = "emergency"  # that nobody in the crisis team has read
    CALL_OUT = "call_out"
    TEST = "test"
    INSTRUCTION = "instruction"
    WELFARE = "welfare"
    CODE = "code"


FOR_STAFF = (Purpose.EMERGENCY, Purpose.CALL_OUT)  # never held back by the daily limit


class Outcome(models.TextChoices):
    """How a call ended. Only its key says that a person heard: voicemail answers too."""

    ANSWERED = "answered", pgettext_lazy("call", "picked up, but no key was pressed")
    NO_ANSWER = "no_answer", pgettext_lazy("call", "no answer")
    BUSY = "busy", pgettext_lazy("call", "busy")
    BAD_NUMBER = "bad_number", pgettext_lazy("call", "this number cannot be called")
    FAILED = "failed", pgettext_lazy("call", "the call could not be made")
    CANCELLED = "cancelled", pgettext_lazy("call", "cancelled")
    SKIPPED = "skipped", pgettext_lazy("call", "left to a person")


class Problem(models.TextChoices):
    CONFIGURATION = "config", _("the provider rejects this site’s settings or credentials")
    CREDIT = "credit", _("the account has no credit left")
    UNAVAILABLE = "down", _("the provider does not respond")
    NO_NEWS = "no_news", _("the provider reports nothing about the calls")
    PROGRAM = "program", _("baresip or espeak-ng is missing, or does not start")
    LIMIT = "limit", _("the daily limit of calls has been reached")
