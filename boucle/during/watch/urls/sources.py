"""Routes for watched sources."""

from django.urls import URLPattern, path

from boucle.during.watch.sources import views

patterns: list[URLPattern] = [
    path("t/<slug:slug>/sources/", views.source_list, name="sources"),
    path("t/<slug:slug>/sources/look/", views.preview_source, name="look_at_source"),
    path("t/<slug:slug>/sources/add/", views.create_source, name="add_source"),
    path("t/<slug:slug>/sources/file/", views.import_messages, name="bring_file"),
    path("source/<int:number>/", views.update_source, name="change_source"),
]
