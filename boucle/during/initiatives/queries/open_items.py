"""List the unhandled reports and messages that may mean somebody is in danger."""

from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.initiatives.models import Report
from boucle.foundation.core.open_items import ItemSource, OpenItem


def list_report_sources() -> list[ItemSource]:
    urgent = Q(is_urgent=True)
    return [
        ItemSource(
            kind="fiche_report",
            label=_("Urgent messages about a listing"),
            rows=Report.objects.filter(urgent, handled_at=None).select_related("contribution").order_by("at", "id"),
            build=_build_report_item,
            territory_field="contribution__territory",
            situation_field="contribution__situation",
            urgent=urgent,
            unattended=urgent,
        )
    ]


def _build_report_item(report: Report) -> OpenItem:
    return OpenItem(
        key=f"fiche_report:{report.pk}",
        title=Truncator(report.text).chars(120),
        status=pgettext("fiche", "possible danger"),
        url=reverse("initiatives:requests", args=[report.contribution.reference]),
        territory_id=report.contribution.territory_id,
        situation_id=report.contribution.situation_id,
        since=report.at,
        is_urgent=True,
        unattended_since=report.at,
    )
