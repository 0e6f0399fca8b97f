"""Routes to close, merge and reopen a situation. The root URLconf includes them in the `moderation` namespace."""

from django.urls import path

from boucle.during.crisis.closure import views

urlpatterns = [
    path("t/<slug:slug>/situations/<slug:name>/close/", views.close_situation, name="situation_close"),
    path("t/<slug:slug>/situations/<slug:name>/reopen/", views.reopen_situation, name="situation_reopen"),
    path("t/<slug:slug>/situations/<slug:name>/merge/", views.merge_situation, name="situation_merge"),
]
