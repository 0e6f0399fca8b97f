"""Routes for signal verification and public notices."""

from django.urls import URLPattern, path

from boucle.during.crisis.alerts.views import notices
from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.signals.views import verification

SIGNAL = "room/<int:number>/signals/<int:signal>/"

patterns: list[URLPattern] = [
    path(f"{SIGNAL}take/", verification.claim_signal, name="take_signal"),
    path(f"{SIGNAL}let-go/", verification.release_signal, name="release_signal"),
    path(
        f"{SIGNAL}confirm/", verification.decide_signal, {"level": VerificationLevel.CONFIRMED}, name="confirm_signal"
    ),
    path(f"{SIGNAL}deny/", verification.decide_signal, {"level": VerificationLevel.DENIED}, name="deny_signal"),
    path(f"{SIGNAL}take-back/", verification.retract_decision, name="retract_decision"),
    path(f"{SIGNAL}notice/", verification.publish_notice, name="write_notice"),
    path(f"{SIGNAL}notice/end/", verification.end_notice, name="end_notice"),
    path("t/<slug:slug>/checked/", notices.notice_list, name="notices"),
    path("t/<slug:slug>/checked/clusters/", notices.map_clusters, name="notice_clusters"),
    path("checked/<str:reference>/", notices.notice_detail, name="notice"),
    path("checked/<str:reference>/card/", notices.notice_card, name="notice_card"),
]
