"""Where a need and a match stand, and how far somebody is known."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Stage(models.TextChoices):
    """Of a need. It never disappears: it ends in one of the last three, or its author takes it back."""

    WAITING = "waiting", pgettext_lazy("need", "waits for somebody")
    PROPOSED = "proposed", pgettext_lazy("need", "somebody was asked")
    GOING = "going", pgettext_lazy("need", "somebody helps")
    MET = "met", pgettext_lazy("need", "met")
    REFERRED = "referred", pgettext_lazy("need", "handed over")
    UNMET = "unmet", pgettext_lazy("need", "unmet")


OPEN = (Stage.WAITING, Stage.PROPOSED, Stage.GOING)


class Standing(models.TextChoices):
    """Of a match."""

    ASKED = "asked", pgettext_lazy("match", "both are asked")
    AGREED = "agreed", pgettext_lazy("match", "both said yes")
    DONE = "done", pgettext_lazy("match", "it happened")
    ENDED = "ended", pgettext_lazy("match", "it did not happen")


RUNNING = (Standing.ASKED, Standing.AGREED)


class Trust(models.IntegerChoices):
    """What is known of somebody who offers help, and by whom."""

    NEW = 0, pgettext_lazy("trust", "not verified")
    REACHED = 1, _("their address or number was confirmed")
    VOUCHED = 2, _("somebody known vouches for them")
    CHECKED = 3, _("a service checked who they are")


class Care(models.TextChoices):
    """What asks for more trust."""

    HOME = "home", _("somebody enters the home, or is given a key or a door code")
    CHILDREN = "children", _("it is about children")
    MONEY = "money", _("money or a payment card changes hands")
    MEDICINE = "medicine", _("it is about medicines")


NO_CARE = "none"  # the explicit answer that no `Care` applies, as opposed to no answer
CARE_TRUST = {
    Care.HOME: Trust.REACHED,
    Care.CHILDREN: Trust.CHECKED,
    Care.MONEY: Trust.VOUCHED,
    Care.MEDICINE: Trust.VOUCHED,
}


# By theme slug; a theme inherits from those above it.
THEME_CARES = {
    "enfants": (Care.CHILDREN,),
    "soins": (Care.MEDICINE, Care.HOME),
    "droits": (Care.MONEY,),
    "liens": (Care.HOME,),
    "logement": (Care.HOME,),
}


class Means(models.TextChoices):
    """How somebody gets there, with how far they usually go in kilometres (see REACH)."""

    FOOT = "foot", _("on foot")
    BICYCLE = "bicycle", _("by bicycle")
    TRANSPORT = "transport", _("by bus, tram or train")
    CAR = "car", _("by car")


REACH = {Means.FOOT: 1, Means.BICYCLE: 5, Means.TRANSPORT: 8, Means.CAR: 15}


class Moment(models.IntegerChoices):
    """When somebody can: a bit each, so that two people's moments are compared at once."""

    WEEK_MORNING = 1, _("weekday mornings")
    WEEK_AFTERNOON = 2, _("weekday afternoons")
    WEEK_EVENING = 4, _("weekday evenings")
    WEEKEND = 8, _("weekends")


ANY_MOMENT = sum(Moment.values)


class Outcome(models.TextChoices):
    """Of a call."""

    WAITING = "waiting", pgettext_lazy("call", "to ring")
    AGAIN = "again", pgettext_lazy("call", "to ring again")
    VISIT = "visit", pgettext_lazy("call", "to be visited")
    EMERGENCY = "emergency", pgettext_lazy("call", "emergency")
    FINE = "fine", pgettext_lazy("call", "fine")
    REFERRED = "referred", pgettext_lazy("call", "in somebody else’s care")


TO_RING = (Outcome.WAITING, Outcome.AGAIN)
SAFE = (Outcome.FINE, Outcome.REFERRED)


class Event(models.TextChoices):
    """What a requester or a volunteer is notified of."""

    ASKED = "asked", pgettext_lazy("notification", "proposed match")
    UNANSWERED = "unanswered", pgettext_lazy("notification", "reminder to answer")
    AGREED = "agreed", pgettext_lazy("notification", "confirmed match")
    UPCOMING = "upcoming", pgettext_lazy("notification", "reminder of the deadline")
    CHANGED = "changed", pgettext_lazy("notification", "changed request")
    NOTE = "note", pgettext_lazy("notification", "relayed message")
    CHECK = "check", pgettext_lazy("notification", "follow-up")
    PAUSED = "paused", pgettext_lazy("notification", "match on hold")
    ENDED = "ended", pgettext_lazy("notification", "cancelled match")
    OVER = "over", pgettext_lazy("notification", "closed request")


class Access(models.TextChoices):
    """What was done with the register of vulnerable people."""

    VIEW = "view", pgettext_lazy("register", "viewed")
    IMPORT = "import", pgettext_lazy("register", "imported")
    EDIT = "edit", pgettext_lazy("register", "added or edited")
    REMOVE = "remove", pgettext_lazy("register", "removed")
    EXPIRE = "expire", pgettext_lazy("register", "deleted after the retention period")
