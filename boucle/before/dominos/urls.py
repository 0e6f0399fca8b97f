"""Dominoes routes."""

from django.urls import URLPattern, path

from boucle.before.dominos.challenges import views as challenges_views
from boucle.before.dominos.files import downloads
from boucle.before.dominos.files import views as files_views
from boucle.before.dominos.inventory import views as inventory_views
from boucle.before.dominos.measures import views as measures_views
from boucle.before.dominos.power_cut import views as power_cut_views
from boucle.before.dominos.runs import views as runs_views
from boucle.before.dominos.schedules import views as schedules_views
from boucle.before.dominos.sections import views as sections_views

MANAGE_PREFIX = "dominos/<slug:slug>/keep"


app_name = "dominos"


def _build_reader_routes(prefix: str, suffix: str, *, is_whole: bool) -> list[URLPattern]:
    """Build the routes that show an inventory, for the public or for staff.

    Public URLs never show a private service: their pages redirect staff.
    """
    view_kwargs = {"is_whole": is_whole}
    return [
        path(prefix, inventory_views.inventory_detail, view_kwargs, name=f"inventory{suffix}"),
        path(f"{prefix}services/", inventory_views.service_list, view_kwargs, name=f"services{suffix}"),
        path(f"{prefix}services/<path:code>/", inventory_views.service_detail, view_kwargs, name=f"service{suffix}"),
        path(f"{prefix}files/services.csv", downloads.download_services, view_kwargs, name=f"services_csv{suffix}"),
        path(
            f"{prefix}files/dependencies.csv", downloads.download_dependencies, view_kwargs, name=f"needs_csv{suffix}"
        ),
        path(f"{prefix}files/measures.csv", downloads.download_measures, view_kwargs, name=f"measures_csv{suffix}"),
        path(f"{prefix}<slug:schedule>/", runs_views.run_detail, view_kwargs, name=f"run{suffix}"),
        path(f"{prefix}<slug:schedule>/ranking/", runs_views.run_ranking, view_kwargs, name=f"ranking{suffix}"),
        path(
            f"{prefix}<slug:schedule>/schedule.csv",
            downloads.download_schedule,
            view_kwargs,
            name=f"schedule_csv{suffix}",
        ),
        path(
            f"{prefix}<slug:schedule>/timeline.csv",
            downloads.download_timeline,
            view_kwargs,
            name=f"timeline_csv{suffix}",
        ),
        path(
            f"{prefix}<slug:schedule>/moment.geojson", downloads.download_snapshot, view_kwargs, name=f"moment{suffix}"
        ),
    ]


urlpatterns = [
    # Manage
    path("plans/<slug:slug>/power-cut/", power_cut_views.power_cut_result, name="power_cut"),
    path("plans/<slug:slug>/power-cut/questions/", power_cut_views.answer_questions, name="power_cut_questions"),
    path("t/<slug:slug>/dominos/new/", inventory_views.create_inventory, name="new"),
    path(f"{MANAGE_PREFIX}/", inventory_views.inventory_dashboard, name="dashboard"),
    path(f"{MANAGE_PREFIX}/open/", inventory_views.open_inventory, name="open"),
    path(f"{MANAGE_PREFIX}/close/", inventory_views.close_inventory, name="close"),
    path(f"{MANAGE_PREFIX}/services/", inventory_views.manage_services, name="keep_services"),
    path(f"{MANAGE_PREFIX}/services/new/", inventory_views.create_service, name="new_service"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/needs/", inventory_views.edit_dependencies, name="needs"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/remove/", inventory_views.delete_service, name="remove_service"),
    path(f"{MANAGE_PREFIX}/services/<path:code>/", inventory_views.edit_service, name="edit_service"),
    path(f"{MANAGE_PREFIX}/need/<int:pk>/remove/", inventory_views.delete_dependency, name="remove_need"),
    path(f"{MANAGE_PREFIX}/import/", files_views.upload_files, name="import"),
    path(f"{MANAGE_PREFIX}/import/<str:token>/", files_views.preview_import, name="import_check"),
    path(f"{MANAGE_PREFIX}/library/", inventory_views.library_rules, name="library"),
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
    # Public
    path("t/<slug:slug>/dominos/", inventory_views.inventory_list, name="list"),
    path("contest/<str:reference>/", challenges_views.challenge_detail, name="challenge"),
    path("follow-contest/<str:secret>/", challenges_views.follow_challenge, name="follow_challenge"),
    path("dominos/<slug:slug>/contest/<path:code>/", challenges_views.create_challenge, name="contest"),
    path("dominos/<slug:slug>/outline.json", downloads.download_outline, name="outline"),
    *_build_reader_routes("dominos/<slug:slug>/whole/", "_whole", is_whole=True),
    *_build_reader_routes("dominos/<slug:slug>/", "", is_whole=False),
]
