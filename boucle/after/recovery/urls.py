"""Routes of a recovery."""

from django.urls import path

from boucle.after.recovery.views import costs, files, procedures, public, survey

app_name = "recovery"

# Under the list of crises, whose menu item these pages keep.
STAFF = "rooms/recovery/<int:number>/"

urlpatterns = [
    path("t/<slug:slug>/recovery/<int:number>/", public.guidance, name="public"),
    path("t/<slug:slug>/recovery/<int:number>/declare/", public.declare, name="declare"),
    path("damage/<slug:key>/", public.follow, name="follow"),
    path("damage/<slug:key>/photos/<int:photo>/", public.own_photo, name="own_photo"),
    path("doors/<int:pk>/<str:key>/survey/<int:door>/", survey.mark_door, name="mark"),
    path("room/<int:number>/recovery/", procedures.start, name="start"),
    path(STAFF, files.file_list, name="files"),
    path(f"{STAFF}find/", files.find_household, name="find"),
    path(f"{STAFF}victims.xlsx", files.export_victims, name="victims"),
    path(f"{STAFF}files/new/", files.open_file, name="new_file"),
    path(f"{STAFF}files/<int:pk>/", files.file_detail, name="file"),
    path(f"{STAFF}files/<int:pk>/edit/", files.edit_identity, name="identity"),
    path(f"{STAFF}files/<int:pk>/close/", files.close_file, name="close_file"),
    path(f"{STAFF}files/<int:pk>/do/", files.file_command, name="file_command"),
    path(f"{STAFF}files/<int:pk>/photos/<int:photo>/", files.photo, name="photo"),
    path(f"{STAFF}files/<int:pk>/certificate.<str:extension>", files.certificate, name="certificate"),
    path(f"{STAFF}survey/", survey.street_list, name="survey"),
    path(f"{STAFF}survey/add/", survey.add_places, name="add_places"),
    path(f"{STAFF}procedures/", procedures.overview, name="procedures"),
    path(f"{STAFF}edit/", procedures.edit, name="edit"),
    path(f"{STAFF}close/", procedures.set_closed, name="close"),
    path(f"{STAFF}deadlines/<slug:code>/", procedures.correct_deadline, name="deadline"),
    path(f"{STAFF}requests/<int:pk>/", procedures.edit_request, name="request"),
    path(f"{STAFF}requests/<int:pk>/summary.<str:extension>", procedures.summary, name="summary"),
    path(f"{STAFF}requests/<int:pk>/decision/", procedures.record_decision, name="decision"),
    path(f"{STAFF}requests/<int:pk>/calls/", procedures.call_list, name="calls"),
    path(f"{STAFF}costs/", costs.cost_list, name="costs"),
    path(f"{STAFF}costs.xlsx", costs.export_costs, name="costs_xlsx"),
    path(f"{STAFF}costs/new/", costs.edit_cost, name="new_cost"),
    path(f"{STAFF}costs/<int:pk>/", costs.edit_cost, name="cost"),
    path(f"{STAFF}receipts/<int:pk>/", costs.receipt, name="receipt"),
]
