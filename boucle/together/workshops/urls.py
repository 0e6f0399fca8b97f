"""Workshop routes, grouped by audience."""

from django.urls import path, re_path

from boucle.together.workshops.cards import views as cards_views
from boucle.together.workshops.lab import views as lab_views
from boucle.together.workshops.lineage import views as lineage_views
from boucle.together.workshops.meeting import views as meeting_views
from boucle.together.workshops.people import roster
from boucle.together.workshops.people import views as people_views
from boucle.together.workshops.results import views as results_views
from boucle.together.workshops.steps import views as steps_views
from boucle.together.workshops.tables import views as tables_views

app_name = "workshops"

# These commands had their own routes in an earlier release, so the routes are kept.
RELEASED_COMMANDS = (
    "event photos photos/remove go clock end hand-over steps paper move aside group ungroup hands become".split()
)

public_patterns = [
    path("t/<slug:slug>/workshops/", results_views.workshop_list, name="list"),
    path("workshops/<str:reference>/", results_views.workshop_detail, name="workshop"),
    path("workshops/<str:reference>/cards.csv", results_views.download_csv, name="csv"),
    path("workshops/<str:reference>/votes.csv", results_views.download_votes, name="votes"),
    path("workshops/<str:reference>/cards.json", results_views.download_json, name="json"),
    path("workshops/<str:reference>/board-<int:number>.pdf", results_views.download_board, name="board"),
    path("workshops/<str:reference>/ballots-<int:number>.pdf", results_views.download_ballots, name="ballots"),
    re_path(
        r"^workshops/(?P<reference>[^/]+)/report\.(?P<form>pdf|docx|odt)$", results_views.download_report, name="report"
    ),
    path("workshops/<str:reference>/photo-<str:key>.webp", results_views.photo_detail, name="photo"),
    path("workshops/<str:reference>/kit.pdf", results_views.download_kit, name="kit"),
]
participant_patterns = [
    path("w/<str:code>/", people_views.take_part, name="take_part"),
    path("w/<str:code>/write/", people_views.save_card, name="write"),
    path("w/<str:code>/dots/", people_views.place_dots, name="dots"),
    path("w/<str:code>/answer/", people_views.answer_proposal, name="answer"),
    path("w/<str:code>/place/", people_views.place_on_plane, name="place"),
    path("w/<str:code>/choose/", people_views.choose_table_or_role, name="choose"),
    path("w/<str:code>/project/<int:number>/", cards_views.draft_project, name="draft"),
    path("w/<str:code>/table/", tables_views.rapporteur_dashboard, name="rapporteur"),
    path("w/<str:code>/table/<slug:command>/", tables_views.run_rapporteur_command, name="table_command"),
    path("w/<str:code>/dates/", meeting_views.answer_dates, name="dates"),
    path("w/<str:code>/meeting.ics", meeting_views.download_calendar, name="calendar"),
    path("w/<str:code>/leave/", people_views.leave_workshop, name="leave"),
    path("w/<str:code>/screen/", people_views.projector_screen, name="screen"),
]
facilitator_patterns = [
    path("t/<slug:slug>/workshops/prepare/new/", steps_views.create_workshop, name="new"),
    path("workshops/<str:reference>/lead/", steps_views.dashboard, name="lead"),
    path("workshops/<str:reference>/lead/meeting/", meeting_views.prepare_meeting, name="meeting"),
    path("workshops/<str:reference>/lead/settings/", steps_views.edit_workshop, name="settings"),
    path("workshops/<str:reference>/lead/people/", roster.participant_list, name="people"),
    path("workshops/<str:reference>/lead/report/", results_views.preview_report, name="preview"),
    path("workshops/<str:reference>/lead/steps/<int:number>/", steps_views.edit_step, name="step"),
    path("workshops/<str:reference>/lead/steps/<int:number>/themes/", lineage_views.import_themes, name="themes"),
    path("workshops/<str:reference>/lead/tables/<int:number>/", tables_views.edit_table, name="table"),
    path("workshops/<str:reference>/lead/cards/<int:number>/", cards_views.card_detail, name="card"),
    path("workshops/<str:reference>/lead/cards/<int:number>/plan/", lineage_views.propose_plan_change, name="plan"),
    path("workshops/<str:reference>/lead/project/<int:number>/", cards_views.edit_project, name="project"),
    *(
        path(f"workshops/<str:reference>/lead/{name}/", steps_views.run_command, {"command": name})
        for name in RELEASED_COMMANDS
    ),
    path("workshops/<str:reference>/lead/<slug:command>/", steps_views.run_command),
]
lab_patterns = [
    path("t/<slug:slug>/panel/", lab_views.lab_detail, name="lab"),
    path("t/<slug:slug>/panel/join/", lab_views.join_lab, name="lab_join"),
    path("panel/follow/<str:secret>/", lab_views.own_page, name="lab_own"),
    path("panel/follow/<str:secret>/subject/", lab_views.raise_subject, name="lab_raise"),
    path("t/<slug:slug>/panel/lead/", lab_views.dashboard, name="lab_dashboard"),
    path("t/<slug:slug>/panel/lead/settings/", lab_views.edit_lab, name="lab_settings"),
    path("t/<slug:slug>/panel/lead/members/", lab_views.member_list, name="lab_members"),
    path("t/<slug:slug>/panel/lead/members/new/", lab_views.edit_member, name="lab_add"),
    path("t/<slug:slug>/panel/lead/members/<int:number>/", lab_views.edit_member, name="lab_member"),
    path("t/<slug:slug>/panel/lead/members/import/", lab_views.import_members, name="lab_import"),
    path("t/<slug:slug>/panel/lead/subjects/", lab_views.subject_list, name="lab_subjects"),
    path("t/<slug:slug>/panel/lead/subjects/<int:number>/", lab_views.answer_subject, name="lab_answer"),
    path("t/<slug:slug>/panel/lead/invite/", lab_views.invite, name="lab_invite"),
    path("t/<slug:slug>/panel/lead/outcomes/<int:number>/", lab_views.report_outcome, name="lab_outcome"),
]
urlpatterns = [*lab_patterns, *public_patterns, *participant_patterns, *facilitator_patterns]
