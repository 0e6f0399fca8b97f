"""Route of the map's borders."""

from django.urls import path

from boucle.commons.maps import views

app_name = "maps"
urlpatterns = [path("t/<slug:slug>/outline/", views.outline_detail, name="outline")]
