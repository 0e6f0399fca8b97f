"""What everybody reads of alerts: a page for people, a feed and files for programs."""

from uuid import UUID

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils import translation
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.during.watch.alerts import files, lists, sayings
from boucle.during.watch.enums import CapMessageType
from boucle.during.watch.sources import coverage
from boucle.during.watch.sources import queries as outside
from boucle.during.watch.sources.ready import OFFICIAL_SITES
from boucle.during.watch.views import find_public_home
from boucle.foundation.core import ready
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import standing


@require_safe
def show_public_alerts(request: HttpRequest, slug: str) -> HttpResponseBase:
    place = standing.dress(request, standing.find_covered_territory(slug) or find_public_home(slug))
    going_on = lists.list_going_on(place)
    context = {
        "place": place,
        "alerts": [sayings.Reading(alert) for alert in going_on if alert.type != CapMessageType.CANCEL],
        "ends": [sayings.Reading(alert) for alert in going_on if alert.type == CapMessageType.CANCEL],
        "outside": outside.list_alerts_in_force(place),
        "coverage": coverage.get_coverage(place),
        "official_sites": OFFICIAL_SITES.get(place.country, []),
        "crises": [each for each in situations.list_overlapping(place) if each.nature == Nature.REAL],
    }
    return ready.public(render(request, "watch/alerts/public.html", context), place)


@require_safe
def give_feed(request: HttpRequest, slug: str) -> HttpResponseBase:
    place = find_public_home(slug)
    title = _("Alerts, %(place)s") % {"place": place.name}
    language = translation.get_language() or "fr"
    feed = files.make_feed(place, lists.list_told(place), title=title, language=language)
    return ready.public(HttpResponse(feed, content_type="application/atom+xml; charset=utf-8"), place)


@require_safe
def give_cap(request: HttpRequest, uid: UUID) -> HttpResponseBase:
    """At the same address for ever. None for an exercise: its file is in its room alone."""
    alert = lists.find_public(uid)
    if alert is None:
        raise Http404
    answer = HttpResponse(files.make_cap(alert), content_type=files.CAP)
    answer["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return ready.public(answer, alert.room.situation.territory)
