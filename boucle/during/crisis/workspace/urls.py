"""Routes to start, close, merge and reopen a situation. The root URLconf puts them in lower packages' namespaces."""

from django.urls import path

from boucle.during.crisis.workspace.views import closure, former_starts

plan_patterns = [
    path("plans/<slug:slug>/scenarios/<int:number>/activate/", former_starts.start_from_scenario, name="activate"),
]

urlpatterns = [
    path("t/<slug:slug>/situations/new/", former_starts.start_from_template, name="situation_new"),
    path("t/<slug:slug>/situations/<slug:name>/close/", closure.close_situation, name="situation_close"),
    path("t/<slug:slug>/situations/<slug:name>/reopen/", closure.reopen_situation, name="situation_reopen"),
    path("t/<slug:slug>/situations/<slug:name>/merge/", closure.merge_situation, name="situation_merge"),
]
