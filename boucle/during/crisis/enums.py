"""Enumerations of the crisis room."""

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class EntryKind(models.TextChoices):
    """The kind of a log entry. Every kind except a note stays open until another entry settles (resolves) it."""

    NOTE = "note", _("information")
    DECISION = "decision", _("decision")
    PROMISE = "promise", _("promise")  # we owe something to somebody
    QUESTION = "question", _("question")  # we wait for something from somebody


OPEN_ENTRY_KINDS = (EntryKind.DECISION, EntryKind.PROMISE, EntryKind.QUESTION)


class Direction(models.TextChoices):
    IN = "in", pgettext_lazy("log", "received")
    OUT = "out", pgettext_lazy("log", "sent")
    INSIDE = "inside", pgettext_lazy("log", "in the room")


class Channel(models.TextChoices):
    PHONE = "phone", _("telephone")
    RADIO = "radio", _("radio")
    MAIL = "mail", _("email")
    SMS = "sms", _("text message")
    FACE = "face", _("face to face")
    WEB = "web", _("internet")
    OTHER = "other", pgettext_lazy("channel", "other")


class Priority(models.IntegerChoices):
    NORMAL = 0, _("normal")
    URGENT = 1, _("urgent")


class Origin(models.TextChoices):
    RESIDENT = "resident", _("a resident, on this site")
    PHONE = "phone", _("a call")
    SMS = "sms", _("a resident, by SMS")
    FIELD = "field", _("a team in the field")
    WATCHED = "watched", _("a monitored source")
    FILE = "file", _("a file of messages")
    LOG = "log", _("an urgent log entry")
    INJECT = "inject", _("an exercise inject")


class MessageCategory(models.TextChoices):
    REQUEST = "request", _("request for help")
    OFFER = "offer", _("offer of help")
    DAMAGE = "damage", _("damage or danger")
    RUMOUR = "rumour", _("rumour to check")
    NOISE = "noise", _("no further action")


SHORT_CATEGORY_LABELS = {  # for buttons
    MessageCategory.REQUEST: pgettext_lazy("signal", "request"),
    MessageCategory.OFFER: pgettext_lazy("signal", "offer"),
    MessageCategory.DAMAGE: pgettext_lazy("signal", "damage"),
    MessageCategory.RUMOUR: pgettext_lazy("signal", "rumour"),
    MessageCategory.NOISE: pgettext_lazy("signal", "no further action"),
}


class Topic(models.TextChoices):
    ROAD = "road", _("closed road")
    WATER = "water", _("drinking water")
    FOOD = "food", _("food")
    SHELTER = "shelter", _("shelter")
    POWER = "power", _("electricity, telephone")
    HEALTH = "health", _("health, rescue")
    FLOOD = "flood", _("rising water")
    BUILDING = "building", _("building, trees, ground")
    OTHER = "other", pgettext_lazy("topic", "something else")


class ZoneKind(models.TextChoices):
    ROAD = "road", _("closed road")
    FLOOD = "flood", _("flooded zone")
    EVACUATED = "evacuated", _("evacuated zone")
    CONFINED = "confined", _("shelter-in-place zone")
    READY = "ready", _("zone ready to evacuate")
    OUTAGE = "outage", _("service down")


ORDER_KINDS = (ZoneKind.EVACUATED, ZoneKind.CONFINED, ZoneKind.READY)  # the orders to residents, gravest first


class DecreeKind(models.TextChoices):
    EVACUATION = "evacuation", _("Evacuation order")
    ROAD = "road", _("Road closure order")
    RETURN = "return", _("Return or reopening order")
    REQUISITION = "requisition", _("Requisition order")


class Urgency(models.IntegerChoices):
    LOW = 0, _("not urgent")
    SOON = 1, _("today")
    HIGH = 2, _("at once")


class VerificationLevel(models.TextChoices):
    REPORTED = "reported", _("reported")
    CHECKING = "checking", _("being checked")
    CONFIRMED = "confirmed", _("confirmed")
    DENIED = "denied", _("denied")


class FirstHand(models.TextChoices):
    """A first-hand source; one is enough to verify a signal."""

    TEAM = "team", _("Seen by a team on site")
    OPERATOR = "operator", _("Confirmed by the operator (road, network, school)")


CLAIM_DURATION = timedelta(minutes=30)  # a claim to verify a signal expires after this


class RequestStepKind(models.TextChoices):
    """The steps of a resource request, in ascending order of precedence.

    A request's state is its highest step, so both sites agree on the state whatever order the steps arrive in.
    """

    ASKED = "asked", pgettext_lazy("resource request", "Requested")
    ACCEPTED = "accepted", pgettext_lazy("resource request", "Accepted")
    REFUSED = "refused", pgettext_lazy("resource request", "Refused")
    WITHDRAWN = "withdrawn", pgettext_lazy("resource request", "Withdrawn")
    RETURNED = "returned", pgettext_lazy("resource request", "Returned")


class SourceType(models.TextChoices):
    FEED = "feed", _("Atom or RSS feed")
    MASTODON = "mastodon", _("Mastodon: a word or an account")
    ALERTS = "alerts", _("official alerts (CAP)")
    FLOODS = "floods", _("flood warnings")
    GAUGE = "gauge", _("river gauge")
    ECOWATT = "ecowatt", _("power grid warnings")
    WEATHER = "weather", _("weather warnings")


WARNING_SOURCE_TYPES = (SourceType.ALERTS, SourceType.WEATHER, SourceType.FLOODS, SourceType.ECOWATT)
OFFICIAL_SOURCE_TYPES = (*WARNING_SOURCE_TYPES, SourceType.GAUGE)  # polled outside situations too


# Common Alerting Protocol 1.2 (OASIS, 2010): values are spelt as in the standard.


class CapStatus(models.TextChoices):
    ACTUAL = "Actual", _("actual")
    EXERCISE = "Exercise", _("exercise")
    TEST = "Test", _("test")


class CapMessageType(models.TextChoices):
    ALERT = "Alert", _("first alert")
    UPDATE = "Update", _("update")
    CANCEL = "Cancel", _("end of the alert")


class CapUrgency(models.TextChoices):
    IMMEDIATE = "Immediate", _("act now")
    EXPECTED = "Expected", _("act within the hour")
    FUTURE = "Future", _("act soon")
    PAST = "Past", _("danger over")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "unknown")


class CapSeverity(models.TextChoices):
    EXTREME = "Extreme", _("extreme")
    SEVERE = "Severe", _("severe")
    MODERATE = "Moderate", _("moderate")
    MINOR = "Minor", _("minor")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "unknown")


class CapCertainty(models.TextChoices):
    OBSERVED = "Observed", _("observed")
    LIKELY = "Likely", _("likely")
    POSSIBLE = "Possible", _("possible")
    UNLIKELY = "Unlikely", _("unlikely")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "unknown")


class AlertChannel(models.TextChoices):
    SMS = "sms", _("SMS")
    EMAIL = "email", _("email")
    PUSH = "push", _("notification on a device")
    CALL = "call", _("phone call")


class TransferOutcome(models.TextChoices):
    ACCEPTED = "accepted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"  # by its holder, or because another room accepted first


EMERGENCY_SERVICES = "112"  # the recipient of the log entry that passes a signal on


class CoordinationPhase(models.TextChoices):
    """Who coordinates a Belgian emergency (royal decree of 22 May 2019)."""

    COMMUNAL = "communal", _("Communal phase")
    PROVINCIAL = "provincial", _("Provincial phase")
    FEDERAL = "federal", _("Federal phase")
    LIFTED = "lifted", _("Phase lifted")
