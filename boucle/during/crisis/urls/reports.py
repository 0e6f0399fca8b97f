"""Routes for situation reports: staff pages, the reader list and readers' signed links."""

from django.urls import URLPattern, path

from boucle.during.crisis.reports.views import figures, readers, reports

REPORT = "room/<int:number>/reports/<uuid:uid>/"

patterns: list[URLPattern] = [
    path("room/<int:number>/reports/", reports.report_list, name="reports"),
    path("room/<int:number>/reports/begin/", reports.create_report, name="begin_report"),
    path("room/<int:number>/reports/tasks/", figures.task_list, name="report_tasks"),
    path("room/<int:number>/reports/fiches/", figures.fiche_list, name="report_fiches"),
    path(REPORT, reports.report_detail, name="report"),
    path(f"{REPORT}write/", reports.edit_report, name="write_report"),
    path(f"{REPORT}sign/", reports.sign_report, name="sign_report"),
    path(f"{REPORT}send/", reports.send_report, name="send_report"),
    path(f"{REPORT}report.<str:form>", reports.download_report, name="report_file"),
    path("t/<slug:slug>/report-readers/", readers.reader_list, name="readers"),
    path("report/<str:token>/", readers.reader_report_detail, name="read_report"),
    path("report/<str:token>/stop/", readers.unsubscribe, name="unsubscribe_reports"),
    path("report/<str:token>/report.<str:form>", readers.download_reader_report, name="read_report_file"),
]
