"""Moderation, dashboard and situation routes."""

from django.urls import URLPattern, path

from boucle.commons.moderation.views import (
    bulk,
    dashboard,
    decide,
    edit,
    export,
    item,
    merge,
    queue,
    situation,
    situation_public,
    still_true,
    succession,
    unconfirmed,
)

app_name = "moderation"

coordination: list[URLPattern] = [
    path("t/<slug:slug>/dashboard/", dashboard.dashboard, name="dashboard"),
    path("t/<slug:slug>/dashboard/<slug:name>.csv", dashboard.download_table, name="dashboard_table"),
    path("t/<slug:slug>/dashboard/call/", dashboard.search_appeal, name="dashboard_call"),
    path("t/<slug:slug>/dashboard/<slug:reference>/entrust/", dashboard.assign_fiche, name="assign_fiche"),
    path("t/<slug:slug>/dashboard/<slug:reference>/remind/", dashboard.send_reminder, name="dashboard_remind"),
    path("t/<slug:slug>/situations/", situation.situation_list, name="situations"),
    path("t/<slug:slug>/situations/<slug:name>/", situation.edit_situation, name="situation"),
    path("t/<slug:slug>/situations/<slug:name>/phase/", situation.change_phase, name="situation_phase"),
    path(
        "t/<slug:slug>/situations/<slug:name>/end-review/", situation.postpone_end_review, name="situation_end_review"
    ),
    path("t/<slug:slug>/situations/<slug:name>/take-over/", succession.take_over, name="take_over"),
    path("t/<slug:slug>/s/<slug:name>/", situation_public.situation_detail, name="situation_public"),
    path(
        "t/<slug:slug>/s/<slug:name>/archive.<slug:extension>",
        situation_public.download_archive,
        name="situation_archive",
    ),
]

queue_patterns: list[URLPattern] = [
    path("moderation/pending/", queue.queue_list, name="pending"),
    path("moderation/to-confirm/", unconfirmed.list_to_confirm, name="to_confirm"),
    path("moderation/bulk/", bulk.bulk_decide, name="bulk"),
    path("moderation/<str:reference>/", item.item_detail, name="item"),
    path("moderation/<str:reference>/contacts/", item.item_contacts, name="contacts"),
    path("moderation/<str:reference>/hold/", item.claim_item, name="hold"),
    path("moderation/<str:reference>/decide/", decide.decide, name="decide"),
    path("moderation/<str:reference>/edit/", edit.edit_item, name="edit"),
    path("moderation/<str:reference>/merge/<str:other>/", merge.merge_items, name="merge"),
]

urlpatterns: list[URLPattern] = [
    *coordination,
    path("moderation/", queue.staff_home, name="queue"),
    path("moderation/export.csv", export.download_csv, name="export"),
    *queue_patterns,
    path("still-true/<str:token>/", still_true.confirm_still_true, name="still_true"),
]
