"""Routes to close, merge and reopen a situation. The root URLconf includes them in the `moderation` namespace."""

from django.urls import path

from boucle.during.crisis.workspace.views import closure

urlpatterns = [
    path("t/<slug:slug>/situations/<slug:name>/close/", closure.close_situation, name="situation_close"),
    path("t/<slug:slug>/situations/<slug:name>/reopen/", closure.reopen_situation, name="situation_reopen"),
    path("t/<slug:slug>/situations/<slug:name>/merge/", closure.merge_situation, name="situation_merge"),
]
