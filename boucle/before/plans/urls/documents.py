"""Routes for PDF downloads and the offline copy."""

from django.urls import URLPattern, path

from boucle.before.plans.printing.views import documents, offline
from boucle.foundation.accounts.views.current_user import member_view
from boucle.foundation.offline.views import serve_worker

PLAN, SECTION = "plans/<slug:slug>/", "s/<str:reference>/"

STAFF = {"is_staff": True}

patterns: list[URLPattern] = [
    path("plans/offline.js", serve_worker, name="offline_worker"),
    path(f"{PLAN}paper/", documents.document_list, name="documents"),
    path(f"{PLAN}plan.pdf", documents.download_plan, name="plan_pdf"),
    path(f"{PLAN}role.pdf", documents.download_pack, name="role_pdf"),
    path(f"{SECTION}sheet.pdf", documents.download_section, name="sheet_pdf"),
    path(f"{SECTION}cards/<int:number>.pdf", documents.download_card, name="card_pdf"),
    path(f"{PLAN}staff/plan.pdf", member_view("GET")(documents.download_plan), STAFF, name="staff_plan_pdf"),
    path(f"{PLAN}staff/role.pdf", member_view("GET")(documents.download_pack), STAFF, name="staff_role_pdf"),
    path(f"{PLAN}staff/adopted/<int:number>.pdf", documents.download_adopted_copy, name="adopted_pdf"),
    path(f"{PLAN}staff/leaflet.pdf", documents.download_leaflet, name="leaflet_pdf"),
    path(f"{PLAN}staff/directory.pdf", documents.download_directory, name="directory_pdf"),
    path(f"{SECTION}staff/sheet.pdf", member_view("GET")(documents.download_section), STAFF, name="staff_sheet_pdf"),
    path(
        f"{SECTION}staff/cards/<int:number>.pdf",
        member_view("GET")(documents.download_card),
        STAFF,
        name="staff_card_pdf",
    ),
    path("activations/<int:number>/debrief/empty.pdf", documents.download_blank_debrief, name="debrief_pdf"),
    path(f"{PLAN}offline/", offline.offline_settings, name="offline"),
    path(f"{PLAN}offline/copy/", offline.offline_copy, name="offline_copy"),
    path(f"{PLAN}offline/lasting/", offline.offline_copy_without_contacts, name="offline_lasting"),
]
for extension in ("docx", "odt"):
    view = documents.download_plan
    options = {"extension": extension}
    patterns += [
        path(f"{PLAN}plan.{extension}", view, options, name=f"plan_{extension}"),
        path(
            f"{PLAN}staff/plan.{extension}", member_view("GET")(view), options | STAFF, name=f"staff_plan_{extension}"
        ),
    ]
