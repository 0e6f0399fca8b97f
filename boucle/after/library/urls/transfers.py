"""Routes to import reports and references, and to download citations and documents."""

from django.urls import URLPattern, path

from boucle.after.library.publications import views as publications_views
from boucle.after.library.references import views as references_views
from boucle.after.library.reports import views

patterns: list[URLPattern] = [
    path("t/<slug:slug>/library/import/", views.import_report, name="import"),
    path("library/drafts/<str:key>/", views.review_draft, name="draft"),
    path("library/drafts/<str:key>/progress/", views.draft_progress, name="draft_progress"),
    path("library/drafts/<str:key>/discard/", views.discard_draft, name="discard"),
    path("t/<slug:slug>/library/references/", references_views.import_references, name="references"),
    path("t/<slug:slug>/library/references/<str:name>/", references_views.download_citations, name="all_references"),
    path("b/<str:reference>/cite/<str:name>/", references_views.download_citation, name="cite"),
    path("b/<str:reference>/document/<str:name>/", publications_views.download_session, name="document"),
]
