"""Routes for signal verification and public notices."""

from django.urls import URLPattern, path

from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.verification import views
from boucle.during.crisis.verification.notices import views as notices_views

SIGNAL = "room/<int:number>/signals/<int:signal>/"

patterns: list[URLPattern] = [
    path(f"{SIGNAL}take/", views.claim_signal, name="take_signal"),
    path(f"{SIGNAL}let-go/", views.release_signal, name="release_signal"),
    path(f"{SIGNAL}confirm/", views.decide_signal, {"level": VerificationLevel.CONFIRMED}, name="confirm_signal"),
    path(f"{SIGNAL}deny/", views.decide_signal, {"level": VerificationLevel.DENIED}, name="deny_signal"),
    path(f"{SIGNAL}take-back/", views.retract_decision, name="retract_decision"),
    path(f"{SIGNAL}notice/", views.publish_notice, name="write_notice"),
    path(f"{SIGNAL}notice/end/", views.end_notice, name="end_notice"),
    path("t/<slug:slug>/checked/", notices_views.notice_list, name="notices"),
    path("t/<slug:slug>/checked/clusters/", notices_views.map_clusters, name="notice_clusters"),
    path("checked/<str:reference>/", notices_views.notice_detail, name="notice"),
    path("checked/<str:reference>/card/", notices_views.notice_card, name="notice_card"),
]
