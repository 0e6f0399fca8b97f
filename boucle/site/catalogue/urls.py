"""Open-data routes. Portals and GIS projects store these URLs, and harvesters refuse redirects."""

from django.urls import path

from boucle.site.catalogue import views
from boucle.site.catalogue.ogc import views as ogc

app_name = "catalogue"

urlpatterns = [
    path("t/<slug:slug>/data/", views.dataset_list, name="page"),
    path("t/<slug:slug>/data/<slug:key>.<slug:extension>", views.download_dataset, name="file"),
    path("t/<slug:slug>/data/inclusion/<slug:table>.json", views.download_inclusion, name="inclusion"),
    path("t/<slug:slug>/embed/alerts/", views.alert_banner, name="embed_alerts"),
    path("t/<slug:slug>/embed/list/", views.initiative_list, name="embed_list"),
    path("schemas/<slug:key>.json", views.table_schema, name="schema"),
    path("catalogue.<slug:extension>", views.catalogue, name="catalogue"),
    path("ogc/", ogc.landing_page, name="ogc"),
    path("ogc/api", ogc.api_definition, name="ogc_api"),
    path("ogc/conformance", ogc.conformance, name="ogc_conformance"),
    path("ogc/collections", ogc.collection_list, name="ogc_collections"),
    path("ogc/collections/<str:name>", ogc.collection_detail, name="ogc_collection"),
    path("ogc/collections/<str:name>/items", ogc.feature_list, name="ogc_items"),
    path("ogc/collections/<str:name>/items/<str:identifier>", ogc.feature_detail, name="ogc_item"),
]
