"""Routes for passing an item to another room."""

from django.urls import URLPattern, path

from boucle.during.crisis.group import views

patterns: list[URLPattern] = [
    path("rooms/pass-on/<slug:kind>/<int:number>/", views.pass_on, name="pass_on"),
    path("room/<int:number>/transfers/<int:pk>/", views.transfer_detail, name="transfer"),
]
