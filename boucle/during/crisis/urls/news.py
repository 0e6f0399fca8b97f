"""URLs of the crisis form. Each was released with a form of its own, whose fields it still accepts."""

from django.urls import URLPattern, path

from boucle.during.crisis.people.views import resident_news, staff_news

patterns: list[URLPattern] = [
    path("room/<int:number>/signals/call/", staff_news.record_call, name="call"),
    path("room/<int:number>/people/add/", staff_news.add_case, name="add_party"),
]
public_patterns: list[URLPattern] = [
    path("t/<slug:slug>/report/", resident_news.report, name="report_signal"),
    path("t/<slug:slug>/evacuation/", resident_news.declare, name="declare"),
]
