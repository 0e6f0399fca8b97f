"""URL configuration of the lessons app."""

from boucle.after.lessons.urls import public, staff, testimonies

app_name = "lessons"

urlpatterns = [*testimonies.patterns, *staff.patterns, *public.patterns]
