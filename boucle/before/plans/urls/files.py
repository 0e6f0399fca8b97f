"""Routes to import or copy a plan, and to its attachments and its map."""

from django.urls import URLPattern, path

from boucle.before.plans.attachments import views as attachments
from boucle.before.plans.copying import views as copying
from boucle.before.plans.importing import views as importing
from boucle.before.plans.zones import views as zones

patterns: list[URLPattern] = [
    path("t/<slug:slug>/plans/import/", importing.upload_document, name="import_document"),
    path("t/<slug:slug>/plans/import/<int:number>/", importing.confirm_import, name="import_preview"),
    path("plans/<slug:slug>/attachments/", attachments.attachment_list, name="attachments"),
    path("plans/<slug:slug>/attachments/<int:number>/", attachments.download_attachment, name="attachment"),
    path("plans/<slug:slug>/attachments/<int:number>/delete/", attachments.delete_attachment, name="attachment_delete"),
    path("t/<slug:slug>/plans/copy/", copying.copy_plan, name="copy"),
    path("plans/<slug:slug>/map/", zones.plan_map, name="map"),
    path("plans/<slug:slug>/map.svg", zones.map_image, name="map_image"),
    path("plans/<slug:slug>/zones/<int:number>/", zones.change_zone, name="zone"),
]
