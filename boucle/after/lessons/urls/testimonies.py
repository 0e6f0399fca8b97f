"""Routes to submit and follow a testimony."""

from django.urls import URLPattern, path

from boucle.after.lessons.testimonies import views
from boucle.after.lessons.testimonies.views import PAGES

patterns: list[URLPattern] = [
    path("t/<slug:slug>/lessons/testify/", views.create_testimony, name="testify"),
    path("my-testimony/<str:secret>/", PAGES.follow, name="follow"),
    path("my-testimony/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("my-testimony/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw"),
    path("my-testimony/<str:secret>/restore/", PAGES.restore, name="restore"),
    path("my-testimony/<str:secret>/erase/", PAGES.erase, name="erase"),
    path("testimony-became/<str:token>/", views.testimony_outcome, name="became"),
]
