"""Statistics on a situation's needs, for its debrief."""

from statistics import median

from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.models import Match, Need
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.models import Situation

SECONDS_PER_HOUR = 3600


def list_facts(situation: Situation) -> list[Fact]:
    stages = list(Need.objects.filter(contribution__situation=situation).values_list("stage", flat=True))
    if not stages:
        return []
    url = reverse("mutual_aid:board", args=[situation.territory.slug])
    agreed = Match.objects.filter(need__contribution__situation=situation).exclude(agreed_at=None)
    waits = [
        (match.agreed_at - match.need.contribution.created_at).total_seconds() / SECONDS_PER_HOUR
        for match in agreed.select_related("need__contribution")
        if match.agreed_at is not None
    ]
    median_wait = round(median(waits), 1) if waits else None
    total_label = _("out of %(number)d") % {"number": len(stages)}
    return [
        Fact(_("mutual aid requests met"), stages.count(Stage.MET), total_label, url),
        Fact(_("requests closed without being met"), stages.count(Stage.UNMET), total_label, url),
        Fact(_("from a request to a volunteer’s agreement"), median_wait, _("hours"), url),
    ]
