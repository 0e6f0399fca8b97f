"""The URL from which a browser gets a proof-of-work challenge (an anti-spam puzzle)."""

from django.urls import path

from boucle.foundation.guard import views

app_name = "guard"

urlpatterns = [path("challenge/", views.issue_challenge, name="challenge")]
