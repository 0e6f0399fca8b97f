"""Routes for starting a crisis, its tasks and its field staff."""

from django.urls import URLPattern, path

from boucle.during.crisis.team.views import field_staff, tasks
from boucle.during.crisis.workspace import views as workspace_views

patterns: list[URLPattern] = [
    path("t/<slug:slug>/crisis/new/", workspace_views.start_crisis, name="start"),
    path("room/<int:number>/tasks/", tasks.task_board, name="tasks"),
    path("room/<int:number>/field/", field_staff.field_staff_list, name="field_staff"),
    path("join/<int:number>/<str:key>/", field_staff.join_field_staff, name="join"),
]
