"""Choices used by the town's records."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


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


class Likelihood(models.TextChoices):
    RARE = "rare", pgettext_lazy("likelihood", "rare: less than once in 100 years")
    POSSIBLE = "possible", pgettext_lazy("likelihood", "possible: every 10 to 100 years")
    LIKELY = "likely", pgettext_lazy("likelihood", "likely: every 2 to 10 years")
    FREQUENT = "frequent", pgettext_lazy("likelihood", "frequent: most years")


class Gravity(models.TextChoices):
    MINOR = "minor", pgettext_lazy("gravity", "minor: disruption")
    MODERATE = "moderate", pgettext_lazy("gravity", "moderate: damage to property")
    SERIOUS = "serious", pgettext_lazy("gravity", "serious: injuries or evacuations")
    MAJOR = "major", pgettext_lazy("gravity", "major: many lives at risk")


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
    POST = "post", _("command post")
    FALLBACK = "fallback", _("fallback location")


MEETING_PLACES = (StakeType.POST, StakeType.FALLBACK)  # of the crisis team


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


class FindingKind(models.TextChoices):
    FLOOD_ZONE = "flood_zone", _("flood zone")
    PLAN = "ppr", _("area regulated by a prevention plan")
    TOWN_HALL = "town_hall", _("town hall")
    POLICE = "police", _("police or gendarmerie")
    FIRE = "fire", _("fire station")
    PREFECTURE = "prefecture", _("prefecture")
    SCHOOL = "school", _("school")
    NURSERY = "nursery", _("nursery")
    CARE = "care", _("care home")
    HOSPITAL = "hospital", _("hospital, clinic")
    CAMP = "camp", _("campsite")
    WATER = "water", _("water works")
    POWER = "power", _("electrical substation")
    HALL = "hall", _("hall or gymnasium")
