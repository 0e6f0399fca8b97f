"""Routes, by who walks them."""

from django.urls import path, re_path

from boucle.together.workshops.cards import views as cards
from boucle.together.workshops.meeting import views as meeting
from boucle.together.workshops.people import views as people
from boucle.together.workshops.results import views as results
from boucle.together.workshops.steps import views as steps

app_name = "workshops"

public = [
    path("t/<slug:slug>/workshops/", results.show_workshops, name="list"),
    path("workshops/<str:reference>/", results.show_workshop, name="workshop"),
    path("workshops/<str:reference>/cards.csv", results.give_csv, name="csv"),
    path("workshops/<str:reference>/cards.json", results.give_json, name="json"),
    path("workshops/<str:reference>/board-<int:number>.pdf", results.give_board, name="board"),
    path("workshops/<str:reference>/ballots-<int:number>.pdf", results.give_ballots, name="ballots"),
    re_path(r"^workshops/(?P<reference>[^/]+)/report\.(?P<form>pdf|odt)$", results.give_report, name="report"),
    path("workshops/<str:reference>/photo-<str:key>.webp", results.give_photo, name="photo"),
    path("workshops/<str:reference>/kit.pdf", results.give_kit, name="kit"),
]
participants = [
    path("w/", people.type_code, name="type_code"),
    path("w/<str:code>/", people.take_part, name="take_part"),
    path("w/<str:code>/write/", people.write, name="write"),
    path("w/<str:code>/dots/", people.place_dots, name="dots"),
    path("w/<str:code>/answer/", people.answer_proposal, name="answer"),
    path("w/<str:code>/place/", people.place_on_plane, name="place"),
    path("w/<str:code>/dates/", meeting.answer_dates, name="dates"),
    path("w/<str:code>/meeting.ics", meeting.give_calendar, name="calendar"),
    path("w/<str:code>/leave/", people.leave_page, name="leave"),
    path("w/<str:code>/screen/", people.show_screen, name="screen"),
]
patterns = [  # of whoever facilitates
    path("t/<slug:slug>/workshops/prepare/", steps.show_prepared, name="prepared"),
    path("t/<slug:slug>/workshops/prepare/new/", steps.begin_workshop, name="new"),
    path("workshops/<str:reference>/lead/", steps.show_workshop_desk, name="lead"),
    path("workshops/<str:reference>/lead/meeting/", meeting.prepare_meeting, name="meeting"),
    path("workshops/<str:reference>/lead/event/", steps.tell_event, name="event"),
    path("workshops/<str:reference>/lead/photos/", steps.add_photo, name="photos"),
    path("workshops/<str:reference>/lead/photos/remove/", steps.remove_photo, name="remove_photo"),
    path("workshops/<str:reference>/lead/go/", steps.go_to_step, name="go"),
    path("workshops/<str:reference>/lead/clock/", steps.change_clock, name="clock"),
    path("workshops/<str:reference>/lead/end/", steps.end_workshop, name="end"),
    path("workshops/<str:reference>/lead/report/", results.preview_report, name="preview"),
    path("workshops/<str:reference>/lead/hand-over/", steps.hand_over, name="hand_over"),
    path("workshops/<str:reference>/lead/steps/", steps.add_step, name="add_step"),
    path("workshops/<str:reference>/lead/steps/<int:number>/", steps.change_step, name="step"),
    path("workshops/<str:reference>/lead/paper/", cards.write_from_paper, name="paper"),
    path("workshops/<str:reference>/lead/move/", cards.move_card, name="move"),
    path("workshops/<str:reference>/lead/aside/", cards.set_aside, name="aside"),
    path("workshops/<str:reference>/lead/group/", cards.group_cards, name="group"),
    path("workshops/<str:reference>/lead/ungroup/", cards.take_out_of_group, name="ungroup"),
    path("workshops/<str:reference>/lead/hands/", cards.count_hands, name="hands"),
    path("workshops/<str:reference>/lead/become/", cards.make_contribution, name="become"),
    path("workshops/<str:reference>/lead/project/<int:number>/", cards.write_project, name="project"),
]
urlpatterns = [*public, *participants, *patterns]
