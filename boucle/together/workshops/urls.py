"""Workshop routes, grouped by audience."""

from django.urls import path, re_path

from boucle.together.workshops.cards import views as cards_views
from boucle.together.workshops.meeting import views as meeting_views
from boucle.together.workshops.people import views as people_views
from boucle.together.workshops.results import views as results_views
from boucle.together.workshops.steps import views as steps_views

app_name = "workshops"

public_patterns = [
    path("t/<slug:slug>/workshops/", results_views.workshop_list, name="list"),
    path("workshops/<str:reference>/", results_views.workshop_detail, name="workshop"),
    path("workshops/<str:reference>/cards.csv", results_views.download_csv, name="csv"),
    path("workshops/<str:reference>/cards.json", results_views.download_json, name="json"),
    path("workshops/<str:reference>/board-<int:number>.pdf", results_views.download_board, name="board"),
    path("workshops/<str:reference>/ballots-<int:number>.pdf", results_views.download_ballots, name="ballots"),
    re_path(
        r"^workshops/(?P<reference>[^/]+)/report\.(?P<form>pdf|odt)$", results_views.download_report, name="report"
    ),
    path("workshops/<str:reference>/photo-<str:key>.webp", results_views.photo_detail, name="photo"),
    path("workshops/<str:reference>/kit.pdf", results_views.download_kit, name="kit"),
]
participant_patterns = [
    path("w/", people_views.enter_code, name="type_code"),
    path("w/<str:code>/", people_views.take_part, name="take_part"),
    path("w/<str:code>/write/", people_views.save_card, name="write"),
    path("w/<str:code>/dots/", people_views.place_dots, name="dots"),
    path("w/<str:code>/answer/", people_views.answer_proposal, name="answer"),
    path("w/<str:code>/place/", people_views.place_on_plane, name="place"),
    path("w/<str:code>/dates/", meeting_views.answer_dates, name="dates"),
    path("w/<str:code>/meeting.ics", meeting_views.download_calendar, name="calendar"),
    path("w/<str:code>/leave/", people_views.leave_workshop, name="leave"),
    path("w/<str:code>/screen/", people_views.projector_screen, name="screen"),
]
facilitator_patterns = [
    path("t/<slug:slug>/workshops/prepare/", steps_views.workshop_list, name="prepared"),
    path("t/<slug:slug>/workshops/prepare/new/", steps_views.create_workshop, name="new"),
    path("workshops/<str:reference>/lead/", steps_views.dashboard, name="lead"),
    path("workshops/<str:reference>/lead/meeting/", meeting_views.prepare_meeting, name="meeting"),
    path("workshops/<str:reference>/lead/event/", steps_views.reveal_event, name="event"),
    path("workshops/<str:reference>/lead/photos/", steps_views.add_photo, name="photos"),
    path("workshops/<str:reference>/lead/photos/remove/", steps_views.delete_photo, name="remove_photo"),
    path("workshops/<str:reference>/lead/go/", steps_views.go_to_step, name="go"),
    path("workshops/<str:reference>/lead/clock/", steps_views.update_timer, name="clock"),
    path("workshops/<str:reference>/lead/end/", steps_views.end_or_reopen, name="end"),
    path("workshops/<str:reference>/lead/report/", results_views.preview_report, name="preview"),
    path("workshops/<str:reference>/lead/hand-over/", steps_views.hand_over, name="hand_over"),
    path("workshops/<str:reference>/lead/steps/", steps_views.add_step, name="add_step"),
    path("workshops/<str:reference>/lead/steps/<int:number>/", steps_views.edit_step, name="step"),
    path("workshops/<str:reference>/lead/paper/", cards_views.add_paper_cards, name="paper"),
    path("workshops/<str:reference>/lead/move/", cards_views.move_card, name="move"),
    path("workshops/<str:reference>/lead/aside/", cards_views.set_aside, name="aside"),
    path("workshops/<str:reference>/lead/group/", cards_views.group_cards, name="group"),
    path("workshops/<str:reference>/lead/ungroup/", cards_views.ungroup_card, name="ungroup"),
    path("workshops/<str:reference>/lead/hands/", cards_views.record_hands, name="hands"),
    path("workshops/<str:reference>/lead/become/", cards_views.convert_card, name="become"),
    path("workshops/<str:reference>/lead/project/<int:number>/", cards_views.edit_project, name="project"),
]
urlpatterns = [*public_patterns, *participant_patterns, *facilitator_patterns]
