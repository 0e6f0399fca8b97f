"""Lists of values."""

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class EntryKind(models.TextChoices):
    """What a line of the log is. All but a note stay open until another line settles them."""

    NOTE = "note", _("information")
    DECISION = "decision", _("decision")
    PROMISE = "promise", _("promise")  # we owe something to somebody
    QUESTION = "question", _("question")  # we wait for something from somebody


STAY_OPEN = (EntryKind.DECISION, EntryKind.PROMISE, EntryKind.QUESTION)


class Direction(models.TextChoices):
    IN = "in", pgettext_lazy("log", "received")
    OUT = "out", pgettext_lazy("log", "sent")
    INSIDE = "inside", pgettext_lazy("log", "in the room")


class Channel(models.TextChoices):
    """By which way a line of the log came or left."""

    PHONE = "phone", _("telephone")
    RADIO = "radio", _("radio")
    MAIL = "mail", _("e-mail")
    SMS = "sms", _("text message")
    FACE = "face", _("face to face")
    WEB = "web", _("internet")
    OTHER = "other", pgettext_lazy("channel", "other")


class Priority(models.IntegerChoices):
    NORMAL = 0, _("normal")
    URGENT = 1, _("urgent")


class Origin(models.TextChoices):
    """By which way a message came."""

    RESIDENT = "resident", _("a resident, on this site")
    PHONE = "phone", _("a caller")
    FIELD = "field", _("a team in the field")
    WATCHED = "watched", _("a watched source")
    FILE = "file", _("a file of messages")
    LOG = "log", _("an urgent entry of the log")
    INJECT = "inject", _("an inject of the exercise")


class Reading(models.TextChoices):
    """What a message is, at first sight."""

    REQUEST = "request", _("request for help")
    OFFER = "offer", _("offer of help")
    DAMAGE = "damage", _("damage or danger")
    RUMOUR = "rumour", _("rumour to check")
    NOISE = "noise", _("nothing to do")


BRIEF_READINGS = {  # on a button
    Reading.REQUEST: pgettext_lazy("signal", "request"),
    Reading.OFFER: pgettext_lazy("signal", "offer"),
    Reading.DAMAGE: pgettext_lazy("signal", "damage"),
    Reading.RUMOUR: pgettext_lazy("signal", "rumour"),
    Reading.NOISE: pgettext_lazy("signal", "nothing to do"),
}


class Topic(models.TextChoices):
    """What a signal or a notice is about."""

    ROAD = "road", _("closed road")
    WATER = "water", _("drinking water")
    FOOD = "food", _("food")
    SHELTER = "shelter", _("shelter")
    POWER = "power", _("electricity, telephone")
    HEALTH = "health", _("health, rescue")
    FLOOD = "flood", _("rising water")
    BUILDING = "building", _("building, trees, ground")
    OTHER = "other", pgettext_lazy("topic", "something else")


class Urgency(models.IntegerChoices):
    LOW = 0, _("can wait")
    SOON = 1, _("today")
    HIGH = 2, _("at once")


class Rung(models.TextChoices):
    """How well a signal is known to be true."""

    REPORTED = "reported", _("reported")
    CHECKING = "checking", _("being checked")
    CONFIRMED = "confirmed", _("confirmed")
    DENIED = "denied", _("denied")


class FirstHand(models.TextChoices):
    """Who knows it without having heard it from others: one is enough."""

    TEAM = "team", _("A team on the spot saw it")
    OPERATOR = "operator", _("Whoever runs it says so: the road, the network, the school")


HELD_FOR = timedelta(minutes=30)  # a claim to check something ends by itself


class SourceVariety(models.TextChoices):
    FEED = "feed", _("Atom or RSS feed")
    MASTODON = "mastodon", _("Mastodon: a word or an account")
    ALERTS = "alerts", _("official alerts (CAP)")


# Common Alerting Protocol 1.2, OASIS, 2010: the words of the standard, in its own spelling.


class CapStatus(models.TextChoices):
    ACTUAL = "Actual", _("actual")
    EXERCISE = "Exercise", _("exercise")
    TEST = "Test", _("test")


class CapMessageType(models.TextChoices):
    ALERT = "Alert", _("first alert")
    UPDATE = "Update", _("update")
    CANCEL = "Cancel", _("end of the alert")


class CapUrgency(models.TextChoices):
    IMMEDIATE = "Immediate", _("act at once")
    EXPECTED = "Expected", _("act within the hour")
    FUTURE = "Future", _("act soon")
    PAST = "Past", _("it is over")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "not known")


class CapSeverity(models.TextChoices):
    EXTREME = "Extreme", _("extreme")
    SEVERE = "Severe", _("severe")
    MODERATE = "Moderate", _("moderate")
    MINOR = "Minor", _("minor")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "not known")


class CapCertainty(models.TextChoices):
    OBSERVED = "Observed", _("seen")
    LIKELY = "Likely", _("likely")
    POSSIBLE = "Possible", _("possible")
    UNLIKELY = "Unlikely", _("unlikely")
    UNKNOWN = "Unknown", pgettext_lazy("alert", "not known")
