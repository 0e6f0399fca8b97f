"""URL configuration of the plans app."""

from boucle.before.plans.urls import activation, approaches, checklist, documents, entries, files, public, staff

app_name = "plans"

work_patterns = [*staff.patterns, *checklist.patterns, *entries.patterns]  # under “Plans” in the staff menu
urlpatterns = [
    *work_patterns,
    *activation.patterns,
    *documents.patterns,
    *files.patterns,
    *approaches.patterns,
    *public.patterns,
]
