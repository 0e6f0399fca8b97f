"""Routes to edit plans and sections, and to answer notes."""

from django.urls import URLPattern, path

from boucle.before.plans.adoption.views import adopt_plan
from boucle.before.plans.interview import views as interview_views
from boucle.before.plans.leaflet.views import edit_leaflet
from boucle.before.plans.notes.views import staff
from boucle.before.plans.sections.views import edit, plans

patterns: list[URLPattern] = [
    path("t/<slug:slug>/plans/work/", plans.managed_plan_list, name="managed_plans"),
    path("t/<slug:slug>/plans/new/", plans.create_plan, name="new"),
    path("t/<slug:slug>/plans/interview/", interview_views.answer_interview, name="interview"),
    path("t/<slug:slug>/plans/official-risks/", interview_views.add_official_risks, name="official_risks"),
    path("t/<slug:slug>/leaflet/change/", edit_leaflet, name="leaflet_change"),
    path("plans/<slug:slug>/change/", plans.edit_plan, name="change"),
    path("plans/<slug:slug>/adopt/", adopt_plan, name="adopt"),
    path("plans/<slug:slug>/open/", plans.open_plan, name="open"),
    path("plans/<slug:slug>/close/", plans.close_plan, name="close"),
    path("plans/<slug:slug>/out/", plans.removed_section_list, name="removed_sections"),
    path("plans/<slug:slug>/notes/", staff.pending_note_list, name="notes"),
    path("plans/<slug:slug>/sections/new/", edit.create_section, name="section_new"),
    path("s/<str:reference>/write/", edit.edit_section, name="write"),
    path("s/<str:reference>/arrange/", edit.move_section, name="arrange"),
    path("s/<str:reference>/publish/", edit.publish_section, name="publish"),
    path("s/<str:reference>/review/", edit.approve_section, name="review"),
    path("s/<str:reference>/verify/", edit.verify_section, name="verify"),
    path("s/<str:reference>/archive/", edit.archive_section, name="archive"),
    path("s/<str:reference>/restore/", edit.restore_section, name="restore"),
    path("s/<str:reference>/staff-text/", edit.edit_staff_text, name="staff_text"),
    path("s/<str:reference>/measures/", edit.edit_measures, name="measures"),
    path("s/<str:reference>/measures/<int:number>/", edit.edit_measure, name="measure"),
    path("s/<str:reference>/measures/<int:number>/retire/", edit.toggle_measure_retired, name="measure_retire"),
    path("n/<str:reference>/answer/", staff.answer_note, name="answer"),
    path("n/<str:reference>/take/", staff.accept_note, name="accept_note"),
]
