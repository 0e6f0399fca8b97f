"""URLs of the operational map and its zones."""

from django.urls import URLPattern, path

from boucle.during.crisis.maps import views

patterns: list[URLPattern] = [
    path("room/<int:number>/map/", views.operational_map, name="map"),
    path("room/<int:number>/map/streets.json", views.street_lines, name="street_lines"),
    path("room/<int:number>/map/<int:zone_id>/", views.zone_detail, name="zone"),
    path("room/<int:number>/map/<int:zone_id>/act/", views.act_on_zone, name="act_on_zone"),
]
