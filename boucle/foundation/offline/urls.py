"""Routes of the installable web app."""

from django.urls import path

from boucle.foundation.offline import views

app_name = "offline"

urlpatterns = [
    path("service-worker.js", views.serve_worker, name="worker"),
    path("manifest.webmanifest", views.serve_manifest, name="manifest"),
    path("offline/", views.saved_page_list, name="saved"),
    path("offline/token/", views.issue_token, name="token"),
]
