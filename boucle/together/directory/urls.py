"""Directory routes."""

from django.urls import path

from boucle.together.directory.mapping import views as mapping_views
from boucle.together.directory.views import detail, listing, meetings, private, responses, submit, ties
from boucle.together.directory.views.private import PAGES

app_name = "directory"

urlpatterns = [
    path("t/<slug:slug>/actors/", listing.actor_list, name="list"),
    path("t/<slug:slug>/actors/clusters/", listing.actor_clusters, name="clusters"),
    path("t/<slug:slug>/actors/present/", submit.submit_actor, name="present"),
    path("t/<slug:slug>/actors/ties/", detail.ties_chart, name="picture"),
    path("t/<slug:slug>/actors/agreement.<str:extension>", meetings.download_agreement, name="agreement"),
    path("t/<slug:slug>/actors/map/", mapping_views.actor_map, name="map"),
    path("t/<slug:slug>/actors/map/gaps/", mapping_views.map_gaps, name="map_gaps"),
    path("t/<slug:slug>/actors/map/links/", mapping_views.map_links, name="map_links"),
    path("t/<slug:slug>/actors/map/links/<int:number>/remove/", mapping_views.remove_link, name="map_unlink"),
    path("t/<slug:slug>/actors/map/document/<str:extension>/", mapping_views.download_map, name="map_document"),
    path("t/<slug:slug>/actors/map/new/", mapping_views.edit_actor, name="map_add"),
    path("t/<slug:slug>/actors/map/<int:number>/", mapping_views.edit_actor, name="map_actor"),
    path("t/<slug:slug>/actors/map/<int:number>/remove/", mapping_views.remove_actor, name="map_remove"),
    path("t/<slug:slug>/actors/map/<int:number>/consent/", mapping_views.record_consent, name="map_consent"),
    path("t/<slug:slug>/actors/map/<int:number>/withdraw/", mapping_views.record_withdrawal, name="map_withdraw"),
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
