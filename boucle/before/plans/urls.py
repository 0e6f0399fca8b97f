"""URL configuration of the plans app."""

from django.urls import path

from boucle.before.plans.activation.views import activations, call_out, chronologies, control, exercises, scenarios
from boucle.before.plans.adoption.views import adopt_plan, record_mayors
from boucle.before.plans.approaches import views
from boucle.before.plans.attachments import views as attachments
from boucle.before.plans.copying import views as copying
from boucle.before.plans.entries import views as entries_views
from boucle.before.plans.importing import views as importing
from boucle.before.plans.interview import views as interview_views
from boucle.before.plans.law import views as law_views
from boucle.before.plans.leaflet import views as leaflet_views
from boucle.before.plans.leaflet.views import edit_leaflet
from boucle.before.plans.notes.views import public, staff
from boucle.before.plans.notes.views.public import PAGES
from boucle.before.plans.printing import views as printing_views
from boucle.before.plans.sections.views import edit, plans
from boucle.before.plans.sections.views import public as sections_public
from boucle.before.plans.zones import views as zones
from boucle.before.town.models import Equipment, Site
from boucle.foundation.accounts.views.current_user import member_view
from boucle.foundation.offline.views import serve_worker

SCENARIOS, ACTIVATION = "plans/<slug:slug>/scenarios/", "activations/<int:number>/"
LAW = "plans/<slug:slug>/law/"
PLAN = "plans/<slug:slug>/"
SECTION = "s/<str:reference>/"
STAFF = {"is_staff": True}
ENTRIES = "s/<str:reference>/entries/"
ENTRY = f"{ENTRIES}<int:number>/"
STAKES = {"model": Site}
MEANS = {"model": Equipment}


download_staff_plan = member_view("GET")(printing_views.download_plan)

app_name = "plans"

work_patterns = [
    # Staff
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
    # Checklist
    path(LAW, law_views.compliance_detail, name="law"),
    path(f"{LAW}lists/", law_views.choose_checklists, name="law_lists"),
    path(f"{LAW}lists/<str:code>/drop/", law_views.drop_checklist, name="law_drop"),
    path(f"{LAW}lists/<str:code>/<str:since>/", law_views.compare_checklist_version, name="law_version"),
    path(f"{LAW}duties/<str:code>/<str:point>/", law_views.confirm_duty, name="law_duty"),
    path(f"{LAW}dates/", law_views.edit_milestones, name="law_dates"),
    path(f"{LAW}mayors/", record_mayors, name="law_mayors"),
    path(f"{LAW}dates/<int:number>/remove/", law_views.delete_milestone, name="law_date_remove"),
    path("plans/<slug:slug>/calendar.ics", law_views.download_calendar, name="calendar"),
    path("s/<str:reference>/points/", law_views.edit_section_points, name="points"),
    # Entries
    path(ENTRIES, entries_views.entry_list, name="entries"),
    path(f"{ENTRIES}history/", entries_views.entry_history, name="entries_history"),
    path(f"{ENTRIES}add/", entries_views.create_entry, name="entry_add"),
    path(f"{ENTRIES}check/", entries_views.verify_all_entries, name="entries_check"),
    path(f"{ENTRIES}verified/", entries_views.verify_directory, name="contacts_verified"),
    path(f"{ENTRIES}import/", entries_views.import_list, name="entries_import"),
    path(f"{ENTRIES}link/", entries_views.link_town_records, name="entries_link"),
    path(ENTRY, entries_views.edit_entry, name="entry"),
    path(f"{ENTRY}remove/", entries_views.delete_entry, name="entry_remove"),
    path(f"{ENTRY}move/", entries_views.move_entry, name="entry_move"),
    path(f"{ENTRY}check/", entries_views.verify_entry, name="entry_check"),
    path(f"{PLAN}stakes.geojson", entries_views.download_public_geojson, STAKES, name="stakes_geojson"),
    path(f"{PLAN}means.geojson", entries_views.download_public_geojson, MEANS, name="means_geojson"),
    path(f"{PLAN}staff/stakes.geojson", entries_views.download_staff_geojson, STAKES, name="staff_stakes_geojson"),
    path(f"{PLAN}staff/means.geojson", entries_views.download_staff_geojson, MEANS, name="staff_means_geojson"),
    path(f"{PLAN}staff/directory.csv", entries_views.download_directory, name="directory_csv"),
    path(f"{PLAN}staff/means.csv", entries_views.download_inventory, name="means_csv"),
    path(f"{PLAN}neighbours/", entries_views.neighbour_list, name="neighbours"),
]  # under “Plans” in the staff menu
urlpatterns = [
    *work_patterns,
    # Activation
    path(SCENARIOS, scenarios.scenario_list, name="scenarios"),
    path(f"{SCENARIOS}new/", scenarios.create_scenario, name="scenario_new"),
    path("plans/<slug:slug>/exercises/new/", exercises.create_exercise, name="exercise_new"),
    path("plans/<slug:slug>/exercises/from-lessons/", exercises.create_lesson_exercise, name="exercise_rehearse"),
    path("t/<slug:slug>/plans/rehearse/", exercises.choose_exercise_plan, name="rehearse"),
    path("plans/<slug:slug>/exercises/<int:number>/call-off/", exercises.cancel_exercise, name="exercise_call_off"),
    path(f"{SCENARIOS}<int:number>/", scenarios.scenario_detail, name="scenario"),
    path(f"{SCENARIOS}<int:number>/change/", scenarios.edit_scenario, name="scenario_change"),
    path(f"{SCENARIOS}<int:number>/injects/new/", scenarios.create_inject, name="inject_new"),
    path(f"{SCENARIOS}<int:number>/injects/file/", chronologies.upload_chronology, name="chronology"),
    path(f"{SCENARIOS}<int:number>/injects/<int:inject>/", scenarios.edit_inject, name="inject"),
    path(f"{SCENARIOS}<int:number>/injects/<int:inject>/remove/", scenarios.delete_inject, name="inject_remove"),
    path(f"{ACTIVATION}board/", activations.board_detail, name="board"),
    path(f"{ACTIVATION}reached/", activations.mark_reached, name="reached"),
    path(f"{ACTIVATION}injects/", control.exercise_control, name="conduct"),
    path(f"{ACTIVATION}injects/<int:inject>/play/", control.play_inject, name="play"),
    path(f"{ACTIVATION}injects/<int:inject>/seen/", control.record_reaction, name="seen"),
    path(f"{ACTIVATION}injects/alone/", control.toggle_autoplay, name="play_alone"),
    path("call/<str:token>/", call_out.answer_call_out, name="call_out"),
    path(f"{ACTIVATION}end/", activations.end_activation, name="end"),
    path(f"{ACTIVATION}debrief/", activations.debrief_detail, name="debrief"),
    path(f"{ACTIVATION}debrief/write/", activations.edit_debrief, name="debrief_write"),
    path(f"{ACTIVATION}debrief/empty/", activations.blank_debrief, name="debrief_empty"),
    # Documents
    path("plans/offline.js", serve_worker, name="offline_worker"),
    path(f"{PLAN}paper/", printing_views.document_list, name="documents"),
    path(f"{PLAN}paper/printed/", printing_views.record_printing, name="printed"),
    path(f"{PLAN}plan.pdf", printing_views.download_plan, name="plan_pdf"),
    path(f"{PLAN}plan.docx", printing_views.download_plan, {"extension": "docx"}, name="plan_docx"),
    path(f"{PLAN}staff/plan.docx", download_staff_plan, STAFF | {"extension": "docx"}, name="staff_plan_docx"),
    path(f"{PLAN}plan.odt", printing_views.download_plan, {"extension": "odt"}, name="plan_odt"),
    path(f"{PLAN}staff/plan.odt", download_staff_plan, STAFF | {"extension": "odt"}, name="staff_plan_odt"),
    path(f"{PLAN}role.pdf", printing_views.download_pack, name="role_pdf"),
    path(f"{SECTION}sheet.pdf", printing_views.download_section, name="sheet_pdf"),
    path(f"{SECTION}cards/<int:number>.pdf", printing_views.download_card, name="card_pdf"),
    path(f"{PLAN}staff/plan.pdf", download_staff_plan, STAFF, name="staff_plan_pdf"),
    path(f"{PLAN}staff/role.pdf", member_view("GET")(printing_views.download_pack), STAFF, name="staff_role_pdf"),
    path(f"{PLAN}staff/adopted/<int:number>.pdf", printing_views.download_adopted_copy, name="adopted_pdf"),
    path(f"{PLAN}staff/leaflet.pdf", printing_views.download_leaflet, name="leaflet_pdf"),
    path(f"{PLAN}staff/directory.pdf", printing_views.download_directory, name="directory_pdf"),
    path(
        f"{SECTION}staff/sheet.pdf", member_view("GET")(printing_views.download_section), STAFF, name="staff_sheet_pdf"
    ),
    path(
        f"{SECTION}staff/cards/<int:number>.pdf",
        member_view("GET")(printing_views.download_card),
        STAFF,
        name="staff_card_pdf",
    ),
    path("activations/<int:number>/debrief/empty.pdf", printing_views.download_blank_debrief, name="debrief_pdf"),
    path(f"{PLAN}offline/", printing_views.offline_settings, name="offline"),
    path(f"{PLAN}offline/copy/", printing_views.offline_copy, name="offline_copy"),
    path(f"{PLAN}offline/lasting/", printing_views.offline_copy_without_contacts, name="offline_lasting"),
    # Files
    path("t/<slug:slug>/plans/import/", importing.upload_document, name="import_document"),
    path("t/<slug:slug>/plans/import/<int:number>/", importing.confirm_import, name="import_preview"),
    path("plans/<slug:slug>/attachments/", attachments.attachment_list, name="attachments"),
    path("plans/<slug:slug>/attachments/<int:number>/", attachments.download_attachment, name="attachment"),
    path("plans/<slug:slug>/attachments/<int:number>/delete/", attachments.delete_attachment, name="attachment_delete"),
    path("t/<slug:slug>/plans/copy/", copying.copy_plan, name="copy"),
    path("plans/<slug:slug>/map/", zones.plan_map, name="map"),
    path("plans/<slug:slug>/map.svg", zones.map_image, name="map_image"),
    path("plans/<slug:slug>/zones/<int:number>/", zones.change_zone, name="zone"),
    # Approaches
    path("plans/<slug:slug>/ways/", views.approach_list, name="approaches"),
    path("plans/<slug:slug>/ways/choose/", views.choose_approach, name="choose_way"),
    # Public
    path("t/<slug:slug>/plans/", sections_public.plan_list, name="list"),
    path("t/<slug:slug>/leaflet/", leaflet_views.leaflet_detail, name="leaflet"),
    path("t/<slug:slug>/leaflet/leaflet.pdf", leaflet_views.download_leaflet, name="leaflet_file"),
    path("t/<slug:slug>/leaflet/map.svg", leaflet_views.map_image, name="leaflet_map"),
    path("plans/<slug:slug>/", sections_public.plan_detail, name="plan"),
    path("plans/<slug:slug>/changes/", sections_public.change_list, name="changes"),
    path("s/<str:reference>/", sections_public.section_detail, name="section"),
    path("s/<str:reference>/versions/", sections_public.version_list, name="versions"),
    path("s/<str:reference>/annotate/", public.annotate_section, name="annotate"),
    path("s/<str:reference>/comment/", staff.comment_section, name="comment"),
    path("s/<str:reference>/propose/", public.propose_text, name="propose"),
    path("n/<str:reference>/", public.note_detail, name="note"),
    path("note/<str:secret>/", PAGES.follow, name="follow"),
    path("note/<str:secret>/revise/", PAGES.revise, name="revise_note"),
    path("note/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw_note"),
    path("note/<str:secret>/restore/", PAGES.restore, name="restore_note"),
    path("note/<str:secret>/erase/", PAGES.erase, name="erase_note"),
]
