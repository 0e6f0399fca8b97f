"""Public routes."""

from django.urls import path

from boucle.together.consultations.opinions.views import statements
from boucle.together.consultations.views import detail, listing

patterns = [
    path("t/<slug:slug>/consultations/", listing.consultation_list, name="list"),
    path("c/<str:reference>/", detail.consultation_detail, name="consultation"),
    path("statement/<str:reference>/", statements.redirect_to_consultation, name="statement"),
]
