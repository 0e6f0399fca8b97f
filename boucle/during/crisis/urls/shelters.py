"""URLs of the pages about shelters and resources."""

from django.urls import URLPattern, path

from boucle.during.crisis.shelters.views import register, shelters
from boucle.during.crisis.teams.views.resources import resource_list

patterns: list[URLPattern] = [
    path("room/<int:number>/shelters/", shelters.shelter_list, name="shelters"),
    path("room/<int:number>/shelters/<int:pk>/", register.shelter_register, name="shelter"),
    path("room/<int:number>/shelters/<int:pk>/settings/", shelters.shelter_settings, name="shelter_settings"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/", register.hosted_register, name="hosted_shelter"),
    path("t/<slug:slug>/hosted-shelters/<int:pk>/settings/", shelters.hosted_settings, name="hosted_shelter_settings"),
    path("shelter/<int:pk>/<str:key>/", register.shelter_link, name="shelter_link"),
    path("room/<int:number>/resources/", resource_list, name="resources"),
]
