"""Routes of the demo."""

from django.urls import path

from boucle.demo import views

app_name = "demo"
urlpatterns = [
    path("demo/components/", views.component_gallery, name="components"),
    path("demo/<slug:role>/", views.try_role, name="try"),
]
