"""URLs of the crisis form. Each was released with a form of its own, whose fields it still accepts."""

from django.urls import URLPattern, path

from boucle.during.crisis.news.views import residents, staff

patterns: list[URLPattern] = [
    path("room/<int:number>/signals/call/", staff.record_call, name="call"),
    path("room/<int:number>/people/add/", staff.add_case, name="add_party"),
]
public_patterns: list[URLPattern] = [
    path("t/<slug:slug>/report/", residents.report, name="report_signal"),
    path("t/<slug:slug>/evacuation/", residents.declare, name="declare"),
]
