"""Public routes, and their variants for crisis staff, which include private services."""

from django.urls import URLPattern, path

from boucle.before.dominos.challenges import views as challenges_views
from boucle.before.dominos.files import downloads
from boucle.before.dominos.inventory.views import public
from boucle.before.dominos.runs import views as runs_views


def _build_reader_routes(prefix: str, suffix: str, *, is_whole: bool) -> list[URLPattern]:
    """Build the routes that show an inventory, for the public or for staff.

    Public URLs never show a private service: their pages redirect staff.
    """
    view_kwargs = {"is_whole": is_whole}
    return [
        path(prefix, public.inventory_detail, view_kwargs, name=f"inventory{suffix}"),
        path(f"{prefix}services/", public.service_list, view_kwargs, name=f"services{suffix}"),
        path(f"{prefix}services/<path:code>/", public.service_detail, view_kwargs, name=f"service{suffix}"),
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


patterns = [
    path("t/<slug:slug>/dominos/", public.inventory_list, name="list"),
    path("contest/<str:reference>/", challenges_views.challenge_detail, name="challenge"),
    path("follow-contest/<str:secret>/", challenges_views.follow_challenge, name="follow_challenge"),
    path("dominos/<slug:slug>/contest/<path:code>/", challenges_views.create_challenge, name="contest"),
    path("dominos/<slug:slug>/outline.json", downloads.download_outline, name="outline"),
    *_build_reader_routes("dominos/<slug:slug>/whole/", "_whole", is_whole=True),
    *_build_reader_routes("dominos/<slug:slug>/", "", is_whole=False),
]
