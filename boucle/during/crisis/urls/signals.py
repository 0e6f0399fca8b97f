"""Routes for the signal queue and residents' reports."""

from django.urls import URLPattern, path

from boucle.during.crisis.signals.reporting.views import PAGES
from boucle.during.crisis.signals.views import accuracy, pages, triage
from boucle.during.crisis.workspace.views.open_items import work_list

patterns: list[URLPattern] = [
    path("room/<int:number>/signals/", work_list, name="signals"),
    path("room/<int:number>/signals/<int:signal>/", pages.signal_detail, name="signal"),
    path("room/<int:number>/signals/<int:signal>/sort/", triage.triage_signal, name="sort_signal"),
    path("room/<int:number>/signals/<int:signal>/do/", triage.act_on_signal, name="act_on_signal"),
    path("room/<int:number>/signals/quality/", accuracy.classifier_quality, name="reading_quality"),
    path("room/<int:number>/signals/photo/<int:message>/", pages.message_photo, name="photo"),
]
public_patterns: list[URLPattern] = [
    path("reported/<str:secret>/", PAGES.follow, name="follow"),
    path("reported/<str:secret>/revise/", PAGES.revise, name="revise_report"),
    path("reported/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw_report"),
    path("reported/<str:secret>/restore/", PAGES.restore, name="restore_report"),
    path("reported/<str:secret>/erase/", PAGES.erase, name="erase_report"),
]
