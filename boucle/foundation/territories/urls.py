"""URLs that serve place suggestions, address matches and basemap tiles."""

from django.urls import path, re_path

from boucle.foundation.territories import views
from boucle.foundation.territories.basemap import tile_server

app_name = "territories"
urlpatterns = [
    path("suggest", views.suggest_communes, name="suggest"),
    re_path(r"^streets/(?P<tile>\w+/\d+/\d+/[\w-]+)\.svg$", tile_server.tile_detail, name="street_tile"),
    path("street-names/<slug:slug>.json", views.list_street_names, name="street_names"),
    path("address", views.suggest_addresses, name="address"),
]
