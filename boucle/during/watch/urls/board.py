"""Routes for the open items, the overview and the debrief."""

from django.urls import URLPattern, path

from boucle.during.watch.board import debrief, views
from boucle.during.watch.open_items.views import open_item_list

patterns: list[URLPattern] = [
    path("open-items/", open_item_list, name="open_items"),
    path("room/<int:number>/", views.room_dashboard, name="board"),
    path("room/<int:number>/debrief/", debrief.debrief_detail, name="debrief"),
]
