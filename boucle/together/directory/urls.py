"""Directory routes."""

from django.urls import path

from boucle.together.directory.views import detail, listing, meetings, private, responses, submit, ties
from boucle.together.directory.views.private import PAGES

app_name = "directory"

urlpatterns = [
    path("t/<slug:slug>/actors/", listing.actor_list, name="list"),
    path("t/<slug:slug>/actors/clusters/", listing.actor_clusters, name="clusters"),
    path("t/<slug:slug>/actors/present/", submit.submit_actor, name="present"),
    path("t/<slug:slug>/actors/ties/", detail.ties_chart, name="picture"),
    path("a/<str:reference>/", detail.actor_detail, name="actor"),
    path("a/<str:reference>/card/", detail.actor_card, name="card"),
    path("a/<str:reference>/meet/", detail.start_meeting_request, name="meet"),
    path("actor/<str:secret>/", PAGES.follow, name="follow"),
    path("actor/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("actor/<str:secret>/verify/", PAGES.verify, name="verify"),
    path("actor/<str:secret>/leave/", PAGES.leave, name="leave"),
    path("actor/<str:secret>/return/", PAGES.rejoin, name="return"),
    path("actor/<str:secret>/share/", private.set_sharing, name="share"),
    path("actor/<str:secret>/erase/", PAGES.erase, name="erase"),
    path("actor/<str:secret>/find/", ties.search_partners, name="find"),
    path("actor/<str:secret>/meet/<str:reference>/", meetings.request_meeting, name="ask_to_meet"),
    path("actor/<str:secret>/tie/<str:reference>/", ties.request_tie, name="ask_to_tie"),
    path("actor/<str:secret>/ties/<int:tie>/end/", ties.end_tie, name="end_tie"),
    path("meeting/<str:secret>/", responses.answer_meeting, name="answer_meeting"),
    path("tie/<str:secret>/", responses.answer_tie, name="answer_tie"),
]
