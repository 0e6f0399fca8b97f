"""Root URLconf."""

from django.urls import include, path

from boucle.after.lessons.debrief import urls as debrief_urls
from boucle.before.plans import urls as plans_urls
from boucle.commons.moderation import urls as moderation_urls
from boucle.during.crisis import urls as crisis_urls
from boucle.during.crisis.workspace import urls

urlpatterns = [
    # Routes are tried in order, so the API's few come first, then those of a rush.
    path("", include("boucle.commons.opendata.urls")),
    # The debrief needs lessons, which the crisis room cannot import. Its routes stay in the crisis namespace.
    path("", include(([*crisis_urls.urlpatterns, *debrief_urls.urlpatterns], crisis_urls.app_name))),
    path("", include("boucle.during.mutual_aid.urls")),
    path("", include("boucle.during.initiatives.urls")),
    path("", include("boucle.foundation.server.urls")),
    path("account/", include("boucle.foundation.accounts.urls")),
    path("territories/", include("boucle.foundation.territories.urls")),
    path("", include("boucle.foundation.guard.urls")),
    path("", include("boucle.foundation.live.urls")),
    path("", include("boucle.foundation.offline.urls")),
    path("", include("boucle.foundation.sms.urls")),
    path("", include("boucle.foundation.voice.urls")),
    path("", include("boucle.foundation.messages.urls")),
    path("tasks/", include("boucle.foundation.tasks.urls")),
    path("", include("boucle.commons.search.urls")),
    path("", include("boucle.commons.maps.urls")),
    # Starting or closing a situation needs `crisis`, which `moderation` and `plans` cannot import. The routes stay
    # in their namespaces.
    path("", include(([*urls.urlpatterns, *moderation_urls.urlpatterns], moderation_urls.app_name))),
    path("", include("boucle.before.town.urls")),
    path("", include(([*urls.plan_patterns, *plans_urls.urlpatterns], plans_urls.app_name))),
    path("", include("boucle.before.dominos.urls")),
    path("", include("boucle.after.recovery.urls")),
    path("", include("boucle.after.lessons.urls")),
    path("", include("boucle.after.library.urls")),
    path("", include("boucle.together.consultations.urls")),
    path("", include("boucle.together.directory.urls")),
    path("", include("boucle.together.workshops.urls")),
    path("", include("boucle.standby.urls")),
    path("", include("boucle.demo.urls")),
    path("", include("boucle.site.catalogue.urls")),
    path("", include("boucle.site.urls")),
]

handler400 = "boucle.site.views.errors.bad_request"
handler403 = "boucle.site.views.errors.forbidden"
handler404 = "boucle.site.views.errors.not_found"
handler500 = "boucle.site.views.errors.server_error"
