"""Routes of the overview and of the debrief."""

from django.urls import URLPattern, path

from boucle.during.watch.board import debrief, views
from boucle.during.watch.open_items.views import show_open_items

patterns: list[URLPattern] = [
    path("open-items/", show_open_items, name="open_items"),
    path("room/<int:number>/", views.show_board, name="board"),
    path("room/<int:number>/debrief/", debrief.show_debrief, name="debrief"),
]
