"""Global search routes."""

from django.urls import path

from boucle.commons.search.global_search import views

app_name = "search"
urlpatterns = [
    path("t/<slug:slug>/search/", views.global_search, name="global"),
    path("t/<slug:slug>/search/follow/", views.follow_search, name="follow"),
]
