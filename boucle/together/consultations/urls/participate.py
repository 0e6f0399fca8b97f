"""Routes for participants: access codes, ballots and votes."""

from django.urls import path

from boucle.together.consultations.ballots.views import answers, entry
from boucle.together.consultations.budget.views import voting as budget_voting
from boucle.together.consultations.opinions.views import statements, voting

patterns = [
    path("c/<str:reference>/join/", entry.join_consultation, name="join"),
    path("statement/follow/<str:secret>/", statements.follow_statement, name="brought"),
    path("take-part/", entry.enter_code, name="type_code"),
    path("take-part/lost/", entry.request_new_link, name="lost"),
    path("take-part/<str:code>/", entry.participant_home, name="take_part"),
    path("take-part/<str:code>/link/", entry.show_access_code, name="link"),
    path("take-part/<str:code>/former/", entry.merge_codes, name="rejoin"),
    path("take-part/<str:code>/leave/", answers.leave_panel, name="leave"),
    path("take-part/<str:code>/send/", answers.submit_ballot, name="send"),
    path("take-part/<str:code>/receipt/<int:number>/", answers.download_receipt, name="receipt"),
    path("take-part/<str:code>/ballot/", budget_voting.fill_ballot, name="ballot"),
    path("take-part/<str:code>/vote/", voting.vote_on_statement, name="vote"),
    path("take-part/<str:code>/votes/", voting.own_vote_list, name="votes"),
    path("take-part/<str:code>/finish/", voting.stop_voting, name="finish"),
    path("take-part/<str:code>/statement/", statements.submit_statement, name="bring"),
    path("take-part/<str:code>/<int:number>/", answers.answer_item, name="answer"),
]
