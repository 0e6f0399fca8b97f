"""The requests for an introduction."""

from django.db.models import QuerySet

from boucle.after.library.models import Enquiry
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting

TERRITORY = "article__contribution__territory"


def select_enquiries(place: Territory) -> QuerySet[Enquiry]:
    return Enquiry.objects.filter(match_granting([place.pk], GroupAccess.ACT, TERRITORY)).select_related(TERRITORY)
