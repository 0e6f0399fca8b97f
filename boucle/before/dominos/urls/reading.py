"""What everybody reads, the same for the crisis staff with the closed services, and challenges of figures."""

from django.urls import URLPattern, path

from boucle.before.dominos.challenges import views as challenges_views
from boucle.before.dominos.files import exporting
from boucle.before.dominos.inventory import views as inventory_views
from boucle.before.dominos.runs import views as runs_views


def shown(prefix: str, suffix: str, *, is_whole: bool) -> list[URLPattern]:
    """The same pages twice: the public ones never hold a closed service, whoever reads."""
    known = {"is_whole": is_whole}
    return [
        path(f"{prefix}services/", inventory_views.show_services, known, name=f"services{suffix}"),
        path(f"{prefix}services/<path:code>/", inventory_views.show_service, known, name=f"service{suffix}"),
        path(f"{prefix}files/services.csv", exporting.download_services, known, name=f"services_csv{suffix}"),
        path(f"{prefix}files/dependencies.csv", exporting.download_needs, known, name=f"needs_csv{suffix}"),
        path(f"{prefix}files/measures.csv", exporting.download_measures, known, name=f"measures_csv{suffix}"),
        path(f"{prefix}<slug:schedule>/", runs_views.show_run, known, name=f"run{suffix}"),
        path(f"{prefix}<slug:schedule>/ranking/", runs_views.show_ranking, known, name=f"ranking{suffix}"),
        path(f"{prefix}<slug:schedule>/schedule.csv", exporting.download_schedule, known, name=f"schedule_csv{suffix}"),
        path(f"{prefix}<slug:schedule>/timeline.csv", exporting.download_timeline, known, name=f"timeline_csv{suffix}"),
        path(f"{prefix}<slug:schedule>/moment.geojson", exporting.download_moment, known, name=f"moment{suffix}"),
    ]


patterns = [
    path("t/<slug:slug>/dominos/", inventory_views.show_inventories, name="list"),
    path("contest/<str:reference>/", challenges_views.show_challenge, name="challenge"),
    path("follow-contest/<str:secret>/", challenges_views.follow_challenge, name="follow_challenge"),
    path("dominos/<slug:slug>/contest/<path:code>/", challenges_views.contest_figure, name="contest"),
    path("dominos/<slug:slug>/", inventory_views.show_inventory, name="inventory"),
    path("dominos/<slug:slug>/outline.json", exporting.download_outline, name="outline"),
    *shown("dominos/<slug:slug>/whole/", "_whole", is_whole=True),
    *shown("dominos/<slug:slug>/", "", is_whole=False),
]
