"""Routes of the page about calls, and of the provider's webhook."""

from django.urls import path

from boucle.foundation.voice import views

app_name = "voice"
urlpatterns = [
    path("state/calls/", views.calling_status, name="status"),
    path("calls/webhook/<uuid:uid>/<slug:step>/", views.receive_webhook, name="webhook"),
]
