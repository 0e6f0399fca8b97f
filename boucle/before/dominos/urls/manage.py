"""Routes to manage an inventory and attach its runs to plans."""

from django.urls import path

from boucle.before.dominos.challenges import views as challenges_views
from boucle.before.dominos.files import views as files_views
from boucle.before.dominos.inventory.views import manage
from boucle.before.dominos.measures import views as measures_views
from boucle.before.dominos.power_cut import views as power_cut_views
from boucle.before.dominos.schedules import views as schedules_views
from boucle.before.dominos.sections import views as sections_views

MANAGE_PREFIX = "dominos/<slug:slug>/keep"

patterns = [
    path("plans/<slug:slug>/power-cut/", power_cut_views.power_cut_result, name="power_cut"),
    path("plans/<slug:slug>/power-cut/questions/", power_cut_views.answer_questions, name="power_cut_questions"),
    path("t/<slug:slug>/dominos/new/", manage.create_inventory, name="new"),
    path(f"{MANAGE_PREFIX}/", manage.inventory_dashboard, name="dashboard"),
    path(f"{MANAGE_PREFIX}/open/", manage.open_inventory, name="open"),
    path(f"{MANAGE_PREFIX}/close/", manage.close_inventory, name="close"),
    path(f"{MANAGE_PREFIX}/services/", manage.manage_services, name="keep_services"),
    path(f"{MANAGE_PREFIX}/services/new/", manage.create_service, name="new_service"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/needs/", manage.edit_dependencies, name="needs"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/remove/", manage.delete_service, name="remove_service"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/", manage.edit_service, name="edit_service"),
    path(f"{MANAGE_PREFIX}/need/<int:pk>/remove/", manage.delete_dependency, name="remove_need"),
    path(f"{MANAGE_PREFIX}/import/", files_views.upload_files, name="import"),
    path(f"{MANAGE_PREFIX}/import/<str:token>/", files_views.preview_import, name="import_check"),
    path(f"{MANAGE_PREFIX}/library/", manage.library_rules, name="library"),
    path(f"{MANAGE_PREFIX}/schedules/", schedules_views.schedule_list, name="schedules"),
    path(f"{MANAGE_PREFIX}/schedules/<slug:schedule>/", schedules_views.schedule_detail, name="schedule"),
    path(f"{MANAGE_PREFIX}/schedules/<slug:schedule>/remove/", schedules_views.delete_schedule, name="remove_schedule"),
    path(f"{MANAGE_PREFIX}/schedules/<slug:schedule>/compute/", schedules_views.recompute_schedule, name="compute"),
    path(f"{MANAGE_PREFIX}/measures/", measures_views.measure_list, name="measures"),
    path(f"{MANAGE_PREFIX}/measures/<int:pk>/remove/", measures_views.delete_measure, name="remove_measure"),
    path(f"{MANAGE_PREFIX}/challenges/", challenges_views.challenge_list, name="challenges"),
    path(f"{MANAGE_PREFIX}/challenges/<str:reference>/", challenges_views.answer_challenge, name="answer"),
    path(f"{MANAGE_PREFIX}/join/<slug:schedule>/", sections_views.attach_to_section, name="join"),
    path(f"{MANAGE_PREFIX}/join/<slug:schedule>/<int:pk>/", sections_views.attachment_detail, name="discuss"),
]
