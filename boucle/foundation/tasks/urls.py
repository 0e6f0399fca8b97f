"""Routes of tasks."""

from django.urls import path

from boucle.foundation.tasks import views

app_name = "tasks"

urlpatterns = [
    path("", views.task_list, name="mine"),
    path("yours/<str:token>/", views.contact_task_list, name="entrusted"),
    path("<uuid:uid>/", views.task_detail, name="task"),
    path("<uuid:uid>/move/", views.update_task, name="move"),
    path("<uuid:uid>/files/", views.upload_evidence, name="upload"),
    path("<uuid:uid>/files/<int:number>/", views.download_evidence, name="file"),
]
