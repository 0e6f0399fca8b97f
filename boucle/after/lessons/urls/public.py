"""Public routes: lessons, the learning loop, the register of errors, reviews and debrief formats."""

from django.urls import URLPattern, path

from boucle.after.lessons.loop import views as loop_views
from boucle.after.lessons.register import views
from boucle.after.lessons.reviews.views import formats, reviews

LESSONS = "t/<slug:slug>/lessons/"

patterns: list[URLPattern] = [
    path(LESSONS, views.lesson_list, name="list"),
    path(f"{LESSONS}loop/", loop_views.loop_detail, name="loop"),
    path(f"{LESSONS}errors/", loop_views.error_list, name="errors"),
    path(f"{LESSONS}reviews/", reviews.review_list, name="reviews"),
    path(f"{LESSONS}reviews/<int:number>/", reviews.review_detail, name="review"),
    path(f"{LESSONS}formats/", formats.format_list, name="formats"),
    path(f"{LESSONS}formats/<slug:name>.pdf", formats.download_format, name="format_pdf"),
    path(f"{LESSONS}formats/<slug:name>/", formats.format_detail, name="format"),
    path("l/<str:reference>/", views.lesson_detail, name="lesson"),
    path("testimonies/<str:reference>/", views.testimony_detail, name="testimony"),
]
