"""Routes, by who walks them."""

from django.urls import path

from boucle.during.exchange.asking import views as asking
from boucle.during.exchange.board import views as board
from boucle.during.exchange.calls import views as calls
from boucle.during.exchange.circles import views as circles
from boucle.during.exchange.deciding import views as deciding
from boucle.during.exchange.interest import views as interest
from boucle.during.exchange.matching import views as matching
from boucle.during.exchange.offering import views as offering
from boucle.during.exchange.register import views as register
from boucle.during.exchange.volunteers import views as volunteers

app_name = "exchange"

public = [
    path("t/<slug:slug>/neighbours/", asking.show_start, name="start"),
    path("t/<slug:slug>/neighbours/ask/", asking.ask_for_help, name="ask"),
    path("t/<slug:slug>/neighbours/offer/", offering.offer_help, name="offer_help"),
    path("interest/<int:number>/", interest.show_call, name="interest"),
    path("t/<slug:slug>/neighbours/slip.pdf", asking.print_slip, name="slip"),
]
circle = [
    path("t/<slug:slug>/neighbours/circle/", circles.open_circle, name="open_circle"),
    path("circle/", circles.type_code, name="circle_code"),
    path("circle/<str:code>/", circles.show_circle, name="circle"),
    path("circle/<str:code>/write/", circles.write, name="write_in_circle"),
    path("circle/<str:code>/note/<int:number>/", circles.settle, name="settle"),
    path("circle/<str:code>/member/<int:number>/", circles.manage_member, name="circle_member"),
    path("circle/<str:code>/leave/", circles.quit_circle, name="leave_circle"),
    path("circle/<str:code>/poster.pdf", circles.print_poster, name="poster"),
]
own = [  # by the private link
    path("neighbours/need/<str:secret>/", asking.PAGES.follow, name="need"),
    path("neighbours/need/<str:secret>/revise/", asking.revise_need, name="revise_need"),
    path("neighbours/need/<str:secret>/withdraw/", asking.PAGES.withdraw, name="withdraw_need"),
    path("neighbours/need/<str:secret>/restore/", asking.PAGES.restore, name="restore_need"),
    path("neighbours/need/<str:secret>/erase/", asking.PAGES.erase, name="erase_need"),
    path("neighbours/need/<str:secret>/match/", matching.answer_for_need, name="answer_need"),
    path("neighbours/offer/<str:secret>/", offering.PAGES.follow, name="offer"),
    path("neighbours/offer/<str:secret>/revise/", offering.PAGES.revise, name="revise_offer"),
    path("neighbours/offer/<str:secret>/withdraw/", offering.PAGES.withdraw, name="withdraw_offer"),
    path("neighbours/offer/<str:secret>/restore/", offering.PAGES.restore, name="restore_offer"),
    path("neighbours/offer/<str:secret>/erase/", offering.PAGES.erase, name="erase_offer"),
    path("neighbours/offer/<str:secret>/rest/", offering.take_rest, name="rest"),
    path("neighbours/offer/<str:secret>/match/", matching.answer_for_offer, name="answer_offer"),
]
patterns = [  # of whoever follows the needs
    path("t/<slug:slug>/neighbours/board/", board.show_board, name="board"),
    path("t/<slug:slug>/neighbours/board/new/", board.write_for_caller, name="call"),
    path("t/<slug:slug>/neighbours/board/callbacks/", board.list_callbacks, name="callbacks"),
    path("t/<slug:slug>/neighbours/board/volunteers/", volunteers.list_volunteers, name="volunteers"),
    path("neighbours/<str:reference>/volunteer/", volunteers.show_volunteer, name="volunteer"),
    path("t/<slug:slug>/neighbours/board/rules/", deciding.decide_rules, name="rules"),
    path("t/<slug:slug>/neighbours/interest/", interest.list_calls, name="interest_calls"),
    path("interest/<int:number>/grid/", interest.compare_answers, name="interest_grid"),
    path("t/<slug:slug>/neighbours/calls/", calls.show_campaigns, name="campaigns"),
    path("t/<slug:slug>/neighbours/register/", register.show_register, name="register"),
    path("t/<slug:slug>/neighbours/register/new/", register.edit_person, name="add_registered_person"),
    path("t/<slug:slug>/neighbours/register/<int:number>/", register.edit_person, name="registered_person"),
    path("t/<slug:slug>/neighbours/register/log/", register.show_access_log, name="register_log"),
    path("neighbours/calls/<int:number>/", calls.show_campaign, name="campaign"),
    path("neighbours/calls/<int:number>/next/", calls.take_next_call, name="next_call"),
    path("neighbours/calls/<int:number>/end/", calls.end_campaign, name="end_campaign"),
    path("neighbours/call/<int:number>/", calls.show_call, name="one_call"),
    path("neighbours/<str:reference>/follow/", board.show_need, name="dispatch"),
    path("neighbours/<str:reference>/follow/do/", board.press, name="press"),
]
urlpatterns = [*patterns, *public, *circle, *own]
