"""Routes of the debrief. The root URLconf puts them in the `crisis` namespace, beside the crisis room's."""

from django.urls import path

from boucle.after.lessons.debrief import views

urlpatterns = [
    path("room/<int:number>/debrief/", views.debrief_detail, name="debrief"),
    path("room/<int:number>/debrief/publish/", views.publish_debrief, name="debrief_publish"),
    path("room/<int:number>/debrief/lesson/", views.create_lesson, name="debrief_lesson"),
    path("room/<int:number>/debrief/report.<str:extension>", views.download_report, name="after_action_report"),
]
