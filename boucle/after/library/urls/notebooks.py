"""Routes for watch notebooks."""

from django.urls import URLPattern, path

from boucle.after.library.articles.views import submit
from boucle.after.library.notebooks import views

patterns: list[URLPattern] = [
    path("t/<slug:slug>/library/notebooks/", views.notebook_list, name="notebooks"),
    path("t/<slug:slug>/library/notebooks/new/", views.create_notebook, name="new_notebook"),
    path("notebooks/<slug:slug>/", views.notebook_detail, name="notebook"),
    path("notebooks/<slug:slug>/propose/", submit.propose_for_notebook, name="propose_for_notebook"),
    path("notebooks/<slug:slug>/edit/", views.edit_notebook, name="edit_notebook"),
    path("notebooks/<slug:slug>/add/", views.add_entry, name="add_to_notebook"),
    path("notebooks/<slug:slug>/entries/<int:entry>/", views.move_or_remove_entry, name="arrange_notebook"),
    path("notebooks/<slug:slug>/document/<str:name>/", views.download_notebook, name="notebook_document"),
]
