"""Choices used by plans."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.foundation.situations.enums import Hazard as Hazard


class Discipline(models.TextChoices):
    """The five disciplines of Belgian emergency planning (royal decree of 22 May 2019)."""

    D1 = "d1", _("D1 rescue")
    D2 = "d2", _("D2 medical and psychosocial help")
    D3 = "d3", _("D3 police")
    D4 = "d4", _("D4 logistics")
    D5 = "d5", _("D5 information")
    COMMAND = "command", _("command and coordination")


class Content(models.TextChoices):
    TEXT = "text", _("text only")
    RISKS = "risks", _("risks")
    STAKES = "stakes", _("assets at risk: sensitive sites, populations")
    DIRECTORY = "directory", _("directory, with the call order")
    MEANS = "means", _("resources")
    REFUGES = "refuges", _("shelters")
    CARDS = "cards", _("action cards")
    MESSAGES = "messages", _("message templates")
    RESERVE = "reserve", _("reserve and volunteers")
    RETURN = "return", _("return to normal")


class EntryVerb(models.TextChoices):
    ADDED = "added", pgettext_lazy("entry", "added")
    CHANGED = "changed", pgettext_lazy("entry", "changed")
    CHECKED = "checked", pgettext_lazy("entry", "checked")
    MOVED = "moved", pgettext_lazy("entry", "moved")
    REMOVED = "removed", pgettext_lazy("entry", "removed")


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
    CURRENT = "current", _("up to date")
    SOON = "soon", _("to review soon")
    LATE = "late", pgettext_lazy("section", "to review")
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


class StakeType(models.TextChoices):
    HOSPITAL = "hospital", _("hospital, clinic")
    CARE = "care", _("care home")
    SCHOOL = "school", _("school, nursery")
    CROWD = "crowd", _("public-access building")
    NETWORK = "network", _("network site")
    INDUSTRY = "industry", _("industrial site")
    FARM = "farm", _("farm, milking")
    HERITAGE = "heritage", _("heritage")
    CAMP = "camp", _("campsite, travellers’ site")
    PRIORITY = "priority", _("priority site for electricity")
    VULNERABLE = "vulnerable", _("vulnerable people at home")


# No export, page or index may hold priority sites (order of 5 July 1990) or the register of vulnerable people (Code de
# l'action sociale et des familles, L121-6-1).
NEVER_OPEN_STAKES = (StakeType.PRIORITY, StakeType.VULNERABLE)


class MeansType(models.TextChoices):
    TRANSPORT = "transport", _("transport")
    LODGING = "lodging", _("accommodation")
    SUPPLY = "supply", _("meals and supplies")
    ENERGY = "energy", _("electricity, heat")
    WATER = "water", _("water")
    MACHINE = "machine", _("machinery and tools")
    SIGN = "sign", _("signs and barriers")
    COMMUNICATION = "radio", _("communication")
    CARE = "care", _("first aid")
    PEOPLE = "people", _("people")
    OTHER = "other", _("other")


class Ownership(models.TextChoices):
    OWN = "own", _("municipal resources")
    PRIVATE = "private", _("private, by agreement")
    POOLED = "pooled", _("pooled with neighbours")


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
