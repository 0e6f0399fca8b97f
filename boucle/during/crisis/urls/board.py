"""Routes for the open items and the overview."""

from django.urls import URLPattern, path

from boucle.during.crisis.group import views as group_views
from boucle.during.crisis.workspace.views import board
from boucle.during.crisis.workspace.views.open_items import open_item_list

patterns: list[URLPattern] = [
    path("open-items/", open_item_list, name="open_items"),
    path("room/<int:number>/", board.room_dashboard, name="board"),
    path("room/<int:number>/communes/", group_views.group_board, name="group_board"),
    path("open-items/escalated/", group_views.escalated_list, name="escalated"),
]
