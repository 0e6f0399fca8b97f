"""Routes to compare and choose planning approaches."""

from django.urls import URLPattern, path

from boucle.before.plans.approaches import views

patterns: list[URLPattern] = [
    path("plans/<slug:slug>/ways/", views.approach_list, name="approaches"),
    path("plans/<slug:slug>/ways/choose/", views.choose_approach, name="choose_way"),
]
