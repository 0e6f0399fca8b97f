"""Routes for the log."""

from django.urls import URLPattern, path

from boucle.during.crisis.log import entry_views, views

LOG = "room/<int:number>/log/"

patterns: list[URLPattern] = [
    path(LOG, views.entry_list, name="log"),
    path(f"{LOG}lines/", views.sync_entries, name="sync_entries"),
    path(f"{LOG}tick/", entry_views.acknowledge_entry, name="acknowledge_entry"),
    path(f"{LOG}<int:line>/", entry_views.entry_detail, name="line"),
    path(f"{LOG}<int:line>/emergency/", entry_views.follow_entry, name="follow_line"),
    path(f"{LOG}<int:line>/no-danger/", entry_views.rule_out_danger, name="rule_out_danger"),
    path(f"{LOG}<int:line>/redact/", entry_views.redact_entry, name="redact_line"),
    path(f"{LOG}<int:line>/files/", entry_views.add_attachments, name="add_line_files"),
    path(f"{LOG}<int:line>/files/<int:file>/", entry_views.download_attachment, name="line_file"),
]
