"""Routes of the town's records and of its yearly check."""

from django.urls import path

from boucle.before.town import views
from boucle.before.town.checks import views as checks_views
from boucle.before.town.exposure import views as exposure_views
from boucle.before.town.findings import views as findings_views
from boucle.before.town.review import views as review_views
from boucle.before.town.sectors import views as sectors_views

app_name = "town"
TOWN = "t/<slug:slug>/town/"
LIST = f"{TOWN}lists/<slug:content>/"

urlpatterns = [
    path(TOWN, review_views.overview, name="overview"),
    path(f"{TOWN}alike/<slug:kind>/<int:number>/", review_views.settle_doubt, name="doubt"),
    path(f"{TOWN}check/", checks_views.yearly_check, name="check"),
    path(f"{TOWN}found/", findings_views.suggestion_list, name="suggestions"),
    path(f"{TOWN}found/map.svg", findings_views.map_image, name="suggestions_map"),
    path(f"{TOWN}map.svg", exposure_views.map_image, name="map_image"),
    path(f"{TOWN}zones/", exposure_views.zone_list, name="zones"),
    path(f"{TOWN}zones/<int:number>/", exposure_views.change_zone, name="zone"),
    path(f"{TOWN}sectors/", sectors_views.sector_list, name="sectors"),
    path(f"{TOWN}sectors/add/", sectors_views.create_sector, name="sector_add"),
    path(f"{TOWN}sectors/<int:number>/", sectors_views.edit_sector, name="sector"),
    path(f"{TOWN}people/<int:number>/", checks_views.edit_holder, name="holder"),
    path(LIST, views.record_list, name="list"),
    path(f"{LIST}add/", views.create_record, name="add"),
    path(f"{LIST}import/", views.import_records, name="import"),
    path(f"{LIST}confirm/", checks_views.confirm_records, name="confirm"),
    path(f"{LIST}<int:number>/", views.edit_record, name="edit"),
    path(f"{LIST}<int:number>/remove/", views.delete_record, name="remove"),
    path(f"{LIST}<int:number>/keep/", review_views.keep_record, name="keep"),
    path("my-details/<str:token>/", checks_views.check_own_details, name="own_check"),
]
