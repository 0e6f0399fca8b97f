"""Staff and public routes for alert subscribers."""

from django.urls import URLPattern, path

from boucle.during.crisis.alerts.subscribers.views import public, staff
from boucle.during.crisis.people.views import calls
from boucle.foundation.offline import views as offline_views

patterns: list[URLPattern] = [
    path("room/<int:number>/alerts/<int:alert_id>/calls/", calls.redirect_alert_calls, name="alert_calls"),
]
territory_patterns: list[URLPattern] = [
    path("t/<slug:slug>/alerts/subscribers/", staff.subscriber_list, name="subscribers"),
    path("t/<slug:slug>/alerts/sign-up/", public.sign_up, name="sign_up"),
    path("t/<slug:slug>/alerts/manifest.json", offline_views.serve_manifest, name="alerts_manifest"),
    path("alerts/confirm/<str:token>/", public.confirm_subscription, name="confirm_subscription"),
    path("alerts/subscription/<str:token>/", public.subscription_detail, name="subscription"),
    path("alerts/push-worker.js", offline_views.serve_worker, name="push_worker"),
]
