"""Routes of the health and readiness checks, metrics and status page."""

from django.urls import path

from boucle.foundation.server import views

app_name = "server"
urlpatterns = [
    path("health", views.health, name="health"),
    path("ready", views.ready, name="ready"),
    path("metrics", views.metrics, name="metrics"),
    path("state/", views.status_page, name="state"),
]
