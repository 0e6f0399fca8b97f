"""Routes for shift handover and for log entries written offline."""

from django.urls import URLPattern, path

from boucle.during.crisis.log.offline import views as offline_views
from boucle.during.crisis.workspace.views import handover
from boucle.foundation.offline.views import serve_worker

patterns: list[URLPattern] = [
    path("room/offline.js", serve_worker, name="offline_worker"),
    path("room/<int:number>/handover/", handover.handover_detail, name="handover"),
    path("room/<int:number>/log/reader/", offline_views.session_status, name="reader"),
    path("room/<int:number>/log/file/", offline_views.import_entries, name="import_entries"),
]
