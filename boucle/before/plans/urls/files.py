"""Routes to import a plan, and to its attachments."""

from django.urls import URLPattern, path

from boucle.before.plans.attachments import views as attachments
from boucle.before.plans.importing import views as importing

patterns: list[URLPattern] = [
    path("t/<slug:slug>/plans/import/", importing.upload_document, name="import_document"),
    path("t/<slug:slug>/plans/import/<int:number>/", importing.confirm_import, name="import_preview"),
    path("plans/<slug:slug>/attachments/", attachments.attachment_list, name="attachments"),
    path("plans/<slug:slug>/attachments/<int:number>/", attachments.download_attachment, name="attachment"),
    path("plans/<slug:slug>/attachments/<int:number>/delete/", attachments.delete_attachment, name="attachment_delete"),
]
