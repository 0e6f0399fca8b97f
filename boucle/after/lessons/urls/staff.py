"""Staff routes for the lesson workflow."""

from django.urls import URLPattern, path

from boucle.after.lessons.reviews.views import reviews
from boucle.after.lessons.steps.views import dashboard, steps

LESSONS, LESSON = "t/<slug:slug>/lessons/", "l/<str:reference>/"

patterns: list[URLPattern] = [
    path(f"{LESSONS}work/", dashboard.dashboard, name="kept"),
    path(f"{LESSONS}work/new/", dashboard.create_lesson, name="begin"),
    path(f"{LESSONS}work/enter/", dashboard.enter_testimony, name="enter"),
    path(f"{LESSONS}work/review/", reviews.create_review, name="review_new"),
    path("testimonies/<str:reference>/embargo/", dashboard.edit_embargo, name="embargo"),
    path(f"{LESSON}analyse/", steps.analyse_lesson, name="analyse"),
    path(f"{LESSON}publish/", steps.publish_lesson, name="publish"),
    path(f"{LESSON}error/", steps.publish_error, name="error"),
    path(f"{LESSON}learn-from/", steps.link_lesson_source, name="learn"),
    path(f"{LESSON}reopen/", steps.reopen_lesson, name="reopen"),
    path(f"{LESSON}recommend/", steps.create_recommendation, name="recommend"),
    path(f"{LESSON}decide/", steps.create_decision, name="decide"),
    path(f"{LESSON}act/", steps.create_task, name="act"),
    path(f"{LESSON}change/", steps.create_change, name="change"),
    path(f"{LESSON}finish/", steps.finish_lesson, name="finish"),
    path(f"{LESSON}check/", steps.verify_lesson, name="check"),
]
