"""Choices used by plans."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.foundation.situations.enums import Hazard as Hazard


class MilestoneType(models.TextChoices):
    """Events that fulfil a legal duty, or from which a deadline is counted."""

    NOTICE = "notice", _("notice that a plan is required")
    ADOPTED = "adopted", _("adoption of the plan")
    REVISED = "revised", _("full revision")
    CONTACTS = "contacts", _("check of the contacts")
    EXERCISED = "exercised", _("exercise or real activation")
    DEBRIEFED = "debriefed", _("update after a debrief")
    POSTED = "posted", _("public information campaign or notice")
    APPROVED = "approved", _("approval by the governor")
    MAYORS = "mayors", _("adoption by all the mayors concerned")
    MET = "met", _("meeting of the safety committee")
    SENT = "sent", _("submission to the prefect and the intermunicipal authority")
    COUNCIL = "council", _("presentation to the council")
    SHARED = "shared", _("distribution to those who have a role")
    READABLE = "readable", _("release to the public")
    DICRIM = "dicrim", _("DICRIM attached to the plan")
    RESIDENTS = "residents", _("exercise with residents")
    EVALUATED = "evaluated", _("evaluation of the plan")
    POSTERS = "posters", _("safety instructions displayed")
    PORTAL = "portal", _("shared on the national security portal")
    CALENDAR = "calendar", _("calendar of exercises drawn up")


ADOPTIONS = (MilestoneType.ADOPTED, MilestoneType.REVISED)


class Stage(models.TextChoices):
    AHEAD = "ahead", _("two months before")
    CLOSE = "close", _("two weeks before")
    LATE = "late", _("when overdue")


class Mark(models.TextChoices):
    CURRENT = "current", _("approved text")
    DRAFT = "draft", _("draft")
    MODEL = "model", _("model text")
    GONE = "gone", _("archived")


class NoteType(models.TextChoices):
    REMARK = "remark", _("remark")
    CHANGE = "change", _("text change")


class NoteResolution(models.TextChoices):
    WAITING = "waiting", _("awaiting an answer")
    ANSWERED = "answered", _("answered")
    TAKEN = "taken", _("incorporated into the plan")
    DECLINED = "declined", _("not adopted")


class Speaker(models.TextChoices):
    RESIDENT = "resident", _("resident")
    FIELD = "field", _("field staff")
    SERVICE = "service", _("service or association")
    BUSINESS = "business", _("business, farm, shop")
    OTHER = "other", _("other")


class Channel(models.TextChoices):
    SMS = "sms", _("text message")
    VOICE = "voice", _("loudspeaker")
    SIREN = "siren", _("siren")
    POSTER = "poster", _("poster, leaflet")
    WEB = "web", _("website")
    SOCIAL = "social", _("social media")
    DOOR = "door", _("door to door")
    PRESS = "press", _("press, radio")


class DebriefFormat(models.TextChoices):
    """Formats of the WHO's after action review (2019)."""

    DEBRIEF = "debrief", _("debrief, half a day")
    GROUP = "group", _("working group")
    INTERVIEWS = "interviews", _("interviews")
    MIXED = "mixed", _("mixed")


class CallOutAnswer(models.TextChoices):
    COMING = "coming", _("on their way")
    UNAVAILABLE = "unavailable", _("unavailable")
    OFF_DUTY = "off_duty", _("not on call")


class Phenomenon(models.TextChoices):
    RAIN = "rain", pgettext_lazy("phenomenon", "rain")
    FLOOD = "flood", pgettext_lazy("phenomenon", "floods")
    WIND = "wind", pgettext_lazy("phenomenon", "wind")
    THUNDER = "thunder", pgettext_lazy("phenomenon", "thunderstorms")
    SNOW = "snow", pgettext_lazy("phenomenon", "snow and ice")
    HEAT = "heat", pgettext_lazy("phenomenon", "heatwave")
    COLD = "cold", pgettext_lazy("phenomenon", "extreme cold")
    COAST = "coast", pgettext_lazy("phenomenon", "coastal flooding")
    FIRE = "fire", pgettext_lazy("phenomenon", "forest fire")
    AVALANCHE = "avalanche", pgettext_lazy("phenomenon", "avalanches")
    FOG = "fog", pgettext_lazy("phenomenon", "fog")
    POWER = "power", pgettext_lazy("phenomenon", "power grid (Ecowatt)")


class WarningLevel(models.IntegerChoices):
    YELLOW = 2, pgettext_lazy("warning level", "yellow")
    ORANGE = 3, pgettext_lazy("warning level", "orange")
    RED = 4, pgettext_lazy("warning level", "red")
