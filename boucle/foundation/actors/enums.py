"""Actors' roles, their relation to a theme (knows, seeks or offers), and the statuses of their requests."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Role(models.TextChoices):
    RESEARCHER = "researcher", _("research")
    PRACTITIONER = "practitioner", _("practice in the field")
    LOCAL_AUTHORITY = "authority", _("local authority")
    STATE = "state", _("government department")
    RESCUE = "rescue", _("rescue and health")
    ASSOCIATION = "association", _("association")
    COMPANY = "company", _("company")
    SCHOOL = "school", _("school, training")
    RESIDENT = "resident", _("resident")


# Every other role counts as a practitioner. Matching favours pairing a researcher with a practitioner.
RESEARCH_ROLES = frozenset({Role.RESEARCHER.value})


class Side(models.TextChoices):
    KNOWS = "knows", _("knows")
    SEEKS = "seeks", _("seeks")
    OFFERS = "offers", _("offers")


class RequestStatus(models.TextChoices):
    """Status of a tie or meeting request. An unanswered request discloses nothing."""

    ASKED = "asked", _("awaiting a reply")
    ACCEPTED = "accepted", _("accepted")
    DECLINED = "declined", _("declined")
    EXPIRED = "expired", _("unanswered")
    ENDED = "ended", _("ended")


class RelationType(models.TextChoices):
    WORKS_WITH = "works_with", pgettext_lazy("relation", "works with")
    ALERTS = "alerts", pgettext_lazy("relation", "alerts")
    DIRECTS = "directs", pgettext_lazy("relation", "directs")
    SUPPLIES = "supplies", pgettext_lazy("relation", "provides resources to")
    INFORMS = "informs", pgettext_lazy("relation", "provides data to")
