"""Routes for neighbouring sites."""

from django.urls import URLPattern, path

from boucle.during.crisis.neighbour_sites import views

patterns: list[URLPattern] = [
    path("room/<int:number>/neighbour-sites/", views.room_site_list, name="room_neighbour_sites"),
    path("room/<int:number>/requests/new/", views.create_request, name="new_request"),
    path("t/<slug:slug>/requests/<int:number>/assign/", views.assign_request, name="assign_request"),
    path("t/<slug:slug>/neighbour-sites/", views.site_list, name="neighbour_sites"),
    path("t/<slug:slug>/neighbour-sites/new/", views.edit_site, name="new_neighbour_site"),
    path("t/<slug:slug>/neighbour-sites/<int:number>/", views.edit_site, name="neighbour_site"),
]
inbox = path("t/<slug:slug>/neighbour-sites/inbox/", views.inbox, name="neighbour_inbox")
