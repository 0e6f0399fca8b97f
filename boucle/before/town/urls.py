"""Routes of the town's records and of its yearly check."""

from django.urls import path

from boucle.before.town import views
from boucle.before.town.checks import views as checks_views
from boucle.before.town.review import views as review_views

app_name = "town"
TOWN = "t/<slug:slug>/town/"
LIST = f"{TOWN}lists/<slug:content>/"

urlpatterns = [
    path(TOWN, review_views.overview, name="overview"),
    path(f"{TOWN}alike/<slug:kind>/<int:number>/", review_views.settle_doubt, name="doubt"),
    path(f"{TOWN}check/", checks_views.yearly_check, name="check"),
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
