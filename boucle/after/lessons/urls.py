"""Lesson routes, grouped by audience."""

from django.urls import path

from boucle.after.lessons.loop import views as loop_views
from boucle.after.lessons.register import neighbours
from boucle.after.lessons.register import views as register_views
from boucle.after.lessons.reviews import views as reviews_views
from boucle.after.lessons.steps.views import dashboard, leads, steps
from boucle.after.lessons.testimonies import views as testimonies_views
from boucle.after.lessons.testimonies.views import PAGES

LESSONS = "t/<slug:slug>/lessons/"
LESSON = "l/<str:reference>/"

staff_patterns = [
    path(f"{LESSONS}work/", dashboard.dashboard, name="dashboard"),
    path(f"{LESSONS}work/new/", dashboard.create_lesson, name="begin"),
    path(f"{LESSONS}work/leads/<str:reference>/", leads.create_lesson, name="from_lead"),
    path(f"{LESSONS}work/leads/<str:reference>/task/", leads.create_task, name="lead_task"),
    path(f"{LESSONS}work/neighbours/", neighbours.lesson_list, name="neighbours"),
    path(f"{LESSONS}work/enter/", dashboard.enter_testimony, name="enter"),
    path(f"{LESSONS}work/review/", reviews_views.create_review, name="review_new"),
    path("testimonies/<str:reference>/embargo/", dashboard.edit_embargo, name="embargo"),
    path(f"{LESSON}analyse/", steps.analyse_lesson, name="analyse"),
    path(f"{LESSON}publish/", steps.publish_lesson, name="publish"),
    path(f"{LESSON}error/", steps.publish_error, name="error"),
    path(f"{LESSON}learn-from/", steps.link_lesson_source, name="learn"),
    path(f"{LESSON}reopen/", steps.reopen_lesson, name="reopen"),
    path(f"{LESSON}recommend/", steps.create_recommendation, name="recommend"),
    path(f"{LESSON}decide/", steps.create_decision, name="decide"),
    path(f"{LESSON}act/", steps.create_task, name="act"),
    path(f"{LESSON}plan/", steps.propose_plan_change, name="plan"),
    path(f"{LESSON}change/", steps.create_change, name="change"),
    path(f"{LESSON}finish/", steps.finish_lesson, name="finish"),
    path(f"{LESSON}check/", steps.verify_lesson, name="check"),
]

app_name = "lessons"
urlpatterns = [
    # Submit and follow a testimony
    path("t/<slug:slug>/lessons/testify/", testimonies_views.create_testimony, name="testify"),
    path("my-testimony/<str:secret>/", PAGES.follow, name="follow"),
    path("my-testimony/<str:secret>/revise/", PAGES.revise, name="revise"),
    path("my-testimony/<str:secret>/withdraw/", PAGES.withdraw, name="withdraw"),
    path("my-testimony/<str:secret>/restore/", PAGES.restore, name="restore"),
    path("my-testimony/<str:secret>/erase/", PAGES.erase, name="erase"),
    path("testimony-became/<str:token>/", testimonies_views.testimony_outcome, name="testimony_outcome"),
    *staff_patterns,
    # Public routes: lessons, the learning loop, the register of errors, reviews and debrief formats
    path(LESSONS, register_views.lesson_list, name="list"),
    path(f"{LESSONS}loop/", loop_views.loop_detail, name="loop"),
    path(f"{LESSONS}errors/", loop_views.error_list, name="errors"),
    path(f"{LESSONS}reviews/", reviews_views.review_list, name="reviews"),
    path(f"{LESSONS}reviews/<int:number>/", reviews_views.review_detail, name="review"),
    path(f"{LESSONS}formats/", reviews_views.format_list, name="formats"),
    path(f"{LESSONS}formats/<slug:name>.pdf", reviews_views.download_format, name="format_pdf"),
    path(f"{LESSONS}formats/<slug:name>/", reviews_views.format_detail, name="format"),
    path("l/<str:reference>/", register_views.lesson_detail, name="lesson"),
    path("testimonies/<str:reference>/", register_views.testimony_detail, name="testimony"),
]
