"""URL pattern for a territory's outline, which maps draw as their background."""

from django.urls import path

from boucle.commons.maps import views

app_name = "maps"
urlpatterns = [path("t/<slug:slug>/outline/", views.outline_detail, name="outline")]
