"""Routes for starting a crisis, for its tasks, and for joining a team."""

from django.urls import URLPattern, path

from boucle.during.crisis.teams.views import joining, tasks
from boucle.during.crisis.workspace.views import start

patterns: list[URLPattern] = [
    path("t/<slug:slug>/crisis/new/", start.start_crisis, name="start"),
    path("room/<int:number>/tasks/", tasks.task_board, name="tasks"),
    path("join/<int:number>/<str:key>/", joining.join_any_team, name="join"),
    path("doors/<int:pk>/<str:key>/join/", joining.join_team, name="join_team"),
]
