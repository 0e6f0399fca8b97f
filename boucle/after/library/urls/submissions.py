"""Routes to submit and follow an article."""

from django.urls import URLPattern, path

from boucle.after.library.articles.views import submit
from boucle.after.library.articles.views.submit import PAGES

patterns: list[URLPattern] = [
    path("t/<slug:slug>/library/propose/", submit.create_article, name="propose"),
    path("b/<str:reference>/reuse/", submit.create_reuse, name="reuse"),
    path("sheet/<str:secret>/", PAGES.follow, name="follow"),
    path("sheet/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("sheet/<str:secret>/verify/", PAGES.verify, name="verify"),
    path("sheet/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw"),
    path("sheet/<str:secret>/restore/", PAGES.restore, name="restore"),
    path("sheet/<str:secret>/erase/", PAGES.erase, name="erase"),
]
