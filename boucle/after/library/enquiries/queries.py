"""The requests for an introduction, and those that wait as open items."""

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.after.library.models import Enquiry
from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting

TERRITORY = "article__contribution__territory"


def select_enquiries(place: Territory) -> QuerySet[Enquiry]:
    return Enquiry.objects.filter(match_granting([place.pk], GroupAccess.ACT, TERRITORY)).select_related(TERRITORY)


def list_item_sources() -> list[ItemSource]:
    source = ItemSource(
        kind="enquiry",
        label=_("Requests for an introduction"),
        rows=Enquiry.objects.filter(is_passed_on=None).select_related("article__contribution").order_by("pk"),
        build=_build_item,
        territory_field=TERRITORY,
        situation_field="article__contribution__situation",
        is_routine=True,
    )
    return [source]


def _build_item(enquiry: Enquiry) -> OpenItem:
    subject = enquiry.article.contribution
    return OpenItem(
        key=f"enquiry:{enquiry.pk}",
        title=subject.title,
        status=enquiry.status,
        url=enquiry.path,
        territory_id=subject.territory_id,
        since=enquiry.created_at,
        is_assignable=False,
    )
