"""Route of the proof-of-work challenge."""

from django.urls import path

from boucle.foundation.guard import views

app_name = "guard"

urlpatterns = [path("challenge/", views.issue_challenge, name="challenge")]
