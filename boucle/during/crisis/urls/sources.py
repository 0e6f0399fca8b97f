"""Routes for watched sources."""

from django.urls import URLPattern, path

from boucle.during.crisis.sources import views
from boucle.during.crisis.sources.gauges import views as gauges_views
from boucle.during.crisis.sources.proposals import views as proposals_views

patterns: list[URLPattern] = [
    path("t/<slug:slug>/sources/", views.source_list, name="sources"),
    path("t/<slug:slug>/sources/look/", views.preview_source, name="look_at_source"),
    path("t/<slug:slug>/sources/add/", views.create_source, name="add_source"),
    path("t/<slug:slug>/sources/file/", views.import_messages, name="import_messages"),
    path("t/<slug:slug>/sources/official/", views.enable_preset, name="enable_preset"),
    path("t/<slug:slug>/sources/gauges/", gauges_views.choose_gauge, name="choose_gauge"),
    path("t/<slug:slug>/sources/gauges/<int:number>/", gauges_views.gauge_detail, name="gauge"),
    path("plans/<slug:slug>/scenarios/<int:number>/triggers/", proposals_views.trigger_list, name="triggers"),
    path("source/<int:number>/", views.update_source, name="change_source"),
]
