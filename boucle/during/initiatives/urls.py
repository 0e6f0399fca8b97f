"""URL routes of initiatives."""

from django.urls import path

from boucle.during.initiatives.views import fiche, leaflet, listing, propose, requests, visitors
from boucle.during.initiatives.views.propose import PAGES

app_name = "initiatives"

urlpatterns = [
    path("t/<slug:slug>/list/", listing.fiche_list, name="list"),
    path("t/<slug:slug>/clusters/", listing.map_clusters, name="clusters"),
    path("t/<slug:slug>/list/leaflet.pdf", leaflet.download_leaflet, name="leaflet"),
    path("t/<slug:slug>/propose/", propose.propose_fiche, name="propose"),
    path("t/<slug:slug>/similar/", propose.similar_fiches, name="similar"),
    path("f/<str:reference>/", fiche.fiche_detail, name="fiche"),
    path("f/<str:reference>/card/", fiche.fiche_card, name="card"),
    path("f/<str:reference>/photo.webp", fiche.fiche_photo, name="photo"),
    path("f/<str:reference>/report/", visitors.report_fiche, name="report"),
    path("f/<str:reference>/message/", visitors.message_author, name="message"),
    path("f/<str:reference>/claim/", visitors.claim_fiche, name="claim"),
    path("f/<str:reference>/requests/", requests.fiche_requests, name="requests"),
    path("requests/", requests.request_list, name="waiting"),
    path("confirm/<str:secret>/", propose.confirm_pending_proposal, name="confirm"),
    path("follow/<str:secret>/", PAGES.follow, name="follow"),
    path("follow/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("follow/<str:secret>/verify/", PAGES.verify, name="verify"),
    path("follow/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw"),
    path("follow/<str:secret>/restore/", PAGES.restore, name="restore"),
    path("follow/<str:secret>/erase/", PAGES.erase, name="erase"),
]
