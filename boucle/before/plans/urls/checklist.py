"""Routes for legal checklists, milestones and the calendar."""

from django.urls import path

from boucle.before.plans.law import views

LAW = "plans/<slug:slug>/law/"

patterns = [
    path(LAW, views.compliance_detail, name="law"),
    path(f"{LAW}lists/", views.choose_checklists, name="law_lists"),
    path(f"{LAW}lists/<str:code>/drop/", views.drop_checklist, name="law_drop"),
    path(f"{LAW}lists/<str:code>/<str:since>/", views.compare_checklist_version, name="law_version"),
    path(f"{LAW}duties/<str:code>/<str:point>/", views.confirm_duty, name="law_duty"),
    path(f"{LAW}dates/", views.edit_milestones, name="law_dates"),
    path(f"{LAW}dates/<int:number>/remove/", views.delete_milestone, name="law_date_remove"),
    path("plans/<slug:slug>/calendar.ics", views.download_calendar, name="calendar"),
    path("s/<str:reference>/points/", views.edit_section_points, name="points"),
]
