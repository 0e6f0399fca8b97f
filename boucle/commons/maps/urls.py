"""URL patterns for a territory's outline and layers, which interactive maps draw."""

from django.urls import path

from boucle.commons.maps import views

app_name = "maps"
urlpatterns = [
    path("t/<slug:slug>/outline/", views.outline_detail, name="outline"),
    path("t/<slug:slug>/layers/<slug:name>.json", views.layer_detail, name="layer"),
    path("t/<slug:slug>/staff/layers/<slug:name>.json", views.staff_layer_detail, name="staff_layer"),
]
