"""Public routes to read plans and sections, and to submit notes."""

from django.urls import URLPattern, path

from boucle.before.plans.leaflet import views as leaflet_views
from boucle.before.plans.notes.views import public
from boucle.before.plans.notes.views.public import PAGES
from boucle.before.plans.sections.views import public as sections_public

patterns: list[URLPattern] = [
    path("t/<slug:slug>/plans/", sections_public.plan_list, name="list"),
    path("t/<slug:slug>/leaflet/", leaflet_views.leaflet_detail, name="leaflet"),
    path("t/<slug:slug>/leaflet/leaflet.pdf", leaflet_views.download_leaflet, name="leaflet_file"),
    path("t/<slug:slug>/leaflet/map.svg", leaflet_views.map_image, name="leaflet_map"),
    path("plans/<slug:slug>/", sections_public.plan_detail, name="plan"),
    path("plans/<slug:slug>/changes/", sections_public.change_list, name="changes"),
    path("s/<str:reference>/", sections_public.section_detail, name="section"),
    path("s/<str:reference>/versions/", sections_public.version_list, name="versions"),
    path("s/<str:reference>/annotate/", public.annotate_section, name="annotate"),
    path("s/<str:reference>/propose/", public.propose_text, name="propose"),
    path("n/<str:reference>/", public.note_detail, name="note"),
    path("note/<str:secret>/", PAGES.follow, name="follow"),
    path("note/<str:secret>/revise/", PAGES.revise, name="revise_note"),
    path("note/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw_note"),
    path("note/<str:secret>/restore/", PAGES.restore, name="restore_note"),
    path("note/<str:secret>/erase/", PAGES.erase, name="erase_note"),
]
