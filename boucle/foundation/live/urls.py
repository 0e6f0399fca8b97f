"""The URL that open pages poll for live updates."""

from django.urls import path

from boucle.foundation.live import views

app_name = "live"

urlpatterns = [path("live/<str:ticket>/", views.poll_events, name="follow")]
