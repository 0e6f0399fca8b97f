"""Feed, import and API routes."""

from django.urls import path

from boucle.commons.opendata import feeds, views
from boucle.commons.opendata.api import docs, problems
from boucle.commons.opendata.api.root import api

app_name = "opendata"

urlpatterns = [
    path("t/<slug:slug>/feed.atom", feeds.feed, name="feed"),
    path("t/<slug:slug>/import/", views.upload_file, name="import"),
    path("t/<slug:slug>/import/<uuid:uid>/", views.run_detail, name="import_run"),
    path("t/<slug:slug>/import/<uuid:uid>/progress/", views.run_progress, name="import_progress"),
    path("t/<slug:slug>/import/<uuid:uid>/report.csv", views.download_report, name="import_report"),
    path("t/<slug:slug>/import/<uuid:uid>/forget/", views.stop_or_delete_run, name="import_stop"),
    path("api/", docs.api_docs, name="api"),
    path("api/v1/openapi.json", docs.openapi_json, name="openapi"),
    path("api/v1/", api.urls),
    path("api/v1/<path:path>", problems.not_found, name="not_found"),
]
