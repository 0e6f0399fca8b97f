"""Routes to list and read articles."""

from django.urls import URLPattern, path

from boucle.after.library.articles.views import detail, listing

patterns: list[URLPattern] = [
    path("t/<slug:slug>/library/", listing.article_list, name="list"),
    path("b/<str:reference>/", detail.article_detail, name="sheet"),
    path("b/<str:reference>/versions/", detail.article_history, name="versions"),
    path("b/<str:reference>/images/<str:key>.webp", detail.article_image, name="picture"),
]
