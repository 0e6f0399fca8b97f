"""The watch app's URLconf, assembled from one module per subject."""

from django.urls import path

from boucle.during.crisis import views
from boucle.during.crisis.urls import (
    alerts,
    board,
    handover,
    log,
    neighbour_sites,
    news,
    orders,
    people,
    reports,
    shelters,
    signals,
    sources,
    subscribers,
    transfers,
    verification,
    workspace,
    zones,
)
from boucle.during.crisis.workspace.views import handover as handover_views

app_name = "crisis"

patterns = [  # staff routes
    path("rooms/", views.room_list, name="rooms"),
    path("room/<int:number>/role/", handover_views.choose_role, name="role"),
    *board.patterns,
    *workspace.patterns,
    *news.patterns,
    *people.patterns,
    *shelters.patterns,
    *neighbour_sites.patterns,
    *zones.patterns,
    *log.patterns,
    *handover.patterns,
    *signals.patterns,
    *transfers.patterns,
    *verification.patterns,
    *sources.patterns,
    *reports.patterns,
    *orders.patterns,
    *alerts.patterns,
    *subscribers.patterns,
]
urlpatterns = [
    *alerts.public_patterns,
    *signals.public_patterns,
    *news.public_patterns,
    *patterns,
    *subscribers.territory_patterns,
    neighbour_sites.inbox,
]
