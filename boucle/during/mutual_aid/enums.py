"""Choices of the exchange app: statuses, verification levels, sensitivities, time slots and notification events."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Stage(models.TextChoices):
    """The stage of a need. Unless its author withdraws it, a need ends as met, referred or unmet."""

    WAITING = "waiting", pgettext_lazy("need", "pending")
    PROPOSED = "proposed", pgettext_lazy("need", "volunteer asked")
    GOING = "going", pgettext_lazy("need", "volunteer found")
    MET = "met", pgettext_lazy("need", "met")
    REFERRED = "referred", pgettext_lazy("need", "handed over")
    UNMET = "unmet", pgettext_lazy("need", "unmet")


OPEN_STAGES = (Stage.WAITING, Stage.PROPOSED, Stage.GOING)


class MatchStatus(models.TextChoices):
    ASKED = "asked", pgettext_lazy("match", "awaiting both agreements")
    AGREED = "agreed", pgettext_lazy("match", "match accepted")
    DONE = "done", pgettext_lazy("match", "help given")
    ENDED = "ended", pgettext_lazy("match", "help not given")


ACTIVE_STATUSES = (MatchStatus.ASKED, MatchStatus.AGREED)


class TrustLevel(models.IntegerChoices):
    """How thoroughly a volunteer has been verified, from least to most."""

    NEW = 0, pgettext_lazy("trust", "not verified")
    REACHED = 1, _("contact details confirmed")
    VOUCHED = 2, _("recommended by a known person")
    CHECKED = 3, _("identity checked by a service")


class Sensitivity(models.TextChoices):
    """An aspect of a request that requires a higher verification level."""

    HOME = "home", _("somebody enters the home, or is given a key or a door code")
    CHILDREN = "children", _("it involves children")
    MONEY = "money", _("money or a payment card changes hands")
    MEDICINE = "medicine", _("it involves medicines")


NOT_SENSITIVE = "none"  # the requester answered "none", as opposed to not answering
REQUIRED_TRUST = {
    Sensitivity.HOME: TrustLevel.REACHED,
    Sensitivity.CHILDREN: TrustLevel.CHECKED,
    Sensitivity.MONEY: TrustLevel.VOUCHED,
    Sensitivity.MEDICINE: TrustLevel.VOUCHED,
}


# Sensitivities by theme slug. A theme also has those of its ancestors.
THEME_SENSITIVITIES = {
    "enfants": (Sensitivity.CHILDREN,),
    "soins": (Sensitivity.MEDICINE, Sensitivity.HOME),
    "droits": (Sensitivity.MONEY,),
    "liens": (Sensitivity.HOME,),
    "logement": (Sensitivity.HOME,),
}


class TravelMode(models.TextChoices):
    FOOT = "foot", _("on foot")
    BICYCLE = "bicycle", _("by bicycle")
    TRANSPORT = "transport", _("by bus, tram or train")
    CAR = "car", _("by car")


DEFAULT_RANGE_KM = {TravelMode.FOOT: 1, TravelMode.BICYCLE: 5, TravelMode.TRANSPORT: 8, TravelMode.CAR: 15}


class TimeSlot(models.IntegerChoices):
    """Availability as bit flags, so that two people's slots are compared with one AND."""

    WEEK_MORNING = 1, _("weekday mornings")
    WEEK_AFTERNOON = 2, _("weekday afternoons")
    WEEK_EVENING = 4, _("weekday evenings")
    WEEKEND = 8, _("weekends")


ANY_TIME_SLOT = sum(TimeSlot.values)


class Outcome(models.TextChoices):
    """The result of a welfare call."""

    WAITING = "waiting", pgettext_lazy("call", "to call")
    AGAIN = "again", pgettext_lazy("call", "to call back")
    VISIT = "visit", pgettext_lazy("call", "to be visited")
    EMERGENCY = "emergency", pgettext_lazy("call", "emergency")
    FINE = "fine", pgettext_lazy("call", "fine")
    REFERRED = "referred", pgettext_lazy("call", "in somebody else’s care")


OUTCOMES_TO_CALL = (Outcome.WAITING, Outcome.AGAIN)
SAFE_OUTCOMES = (Outcome.FINE, Outcome.REFERRED)


class Event(models.TextChoices):
    """What a notification tells a requester or a volunteer."""

    ASKED = "asked", pgettext_lazy("notification", "proposed match")
    UNANSWERED = "unanswered", pgettext_lazy("notification", "reminder to answer")
    AGREED = "agreed", pgettext_lazy("notification", "confirmed match")
    UPCOMING = "upcoming", pgettext_lazy("notification", "reminder of the deadline")
    CHANGED = "changed", pgettext_lazy("notification", "changed request")
    NOTE = "note", pgettext_lazy("notification", "relayed message")
    CHECK = "check", pgettext_lazy("notification", "follow-up")
    PAUSED = "paused", pgettext_lazy("notification", "match on hold")
    ENDED = "ended", pgettext_lazy("notification", "cancelled match")
    OVERDUE = "overdue", pgettext_lazy("notification", "deadline passed")
    OVER = "over", pgettext_lazy("notification", "closed request")


class Access(models.TextChoices):
    """An action recorded in the access log of the register of vulnerable people."""

    VIEW = "view", pgettext_lazy("register", "viewed")
    IMPORT = "import", pgettext_lazy("register", "imported")
    EDIT = "edit", pgettext_lazy("register", "added or edited")
    REMOVE = "remove", pgettext_lazy("register", "removed")
    EXPIRE = "expire", pgettext_lazy("register", "deleted after the retention period")


LIFT_THEME = "trajets"  # under an order to leave, a request of this theme is an emergency
