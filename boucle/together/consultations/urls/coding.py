"""Routes for coders: codebook, answers and quotes."""

from django.urls import path

from boucle.together.consultations.coding import views

PREFIX = "c/<str:reference>/facilitate/coding/"

patterns = [
    path(PREFIX, views.codebook, name="coding"),
    path(f"{PREFIX}codes/<int:number>/", views.edit_code, name="code"),
    path(f"{PREFIX}<int:number>/", views.code_answers, name="coding_read"),
    path(f"{PREFIX}items/<int:number>/", views.choose_quotes, name="quotes"),
]
