"""URL configuration of the library app."""

from boucle.after.library.urls import notebooks, public, submissions, transfers

app_name = "library"

urlpatterns = [*transfers.patterns, *notebooks.patterns, *public.patterns, *submissions.patterns]
