"""Staff and public routes for alerts."""

from django.urls import URLPattern, path

from boucle.during.crisis.alerts.views import entrance, public, staff
from boucle.during.crisis.orders.views import staff as orders
from boucle.during.crisis.orders.views.public import check_address

patterns: list[URLPattern] = [
    path("room/<int:number>/alerts/", staff.alert_list, name="alerts"),
    path("room/<int:number>/inform/", entrance.choose_instruction, name="inform"),
    path("room/<int:number>/alerts/new/", orders.create_alert, name="write_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/", staff.alert_detail, name="alert"),
    path("room/<int:number>/alerts/<int:alert_id>/change/", orders.edit_alert, name="change_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/decide/", staff.decide_alert, name="decide_alert"),
    path("room/<int:number>/alerts/<int:alert_id>/cap.xml", staff.download_alert, name="download_alert"),
]
public_patterns: list[URLPattern] = [
    path("t/<slug:slug>/alerts/", public.public_alert_list, name="public_alerts"),
    path("t/<slug:slug>/alerts/address/", check_address, name="check_address"),
    path("t/<slug:slug>/alerts.atom", public.alert_feed, name="alerts_feed"),
    path("alerts/<uuid:uid>.xml", public.alert_cap, name="cap"),
]
