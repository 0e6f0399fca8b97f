"""Routes for section entries, their imports and downloads."""

from django.urls import path

from boucle.before.plans.entries.views import detail, downloads, edit
from boucle.before.town.models import Equipment, Site

ENTRIES = "s/<str:reference>/entries/"
ENTRY = f"{ENTRIES}<int:number>/"
PLAN = "plans/<slug:slug>/"
STAKES = {"model": Site}
MEANS = {"model": Equipment}

patterns = [
    path(ENTRIES, detail.entry_list, name="entries"),
    path(f"{ENTRIES}history/", detail.entry_history, name="entries_history"),
    path(f"{ENTRIES}add/", edit.create_entry, name="entry_add"),
    path(f"{ENTRIES}check/", edit.verify_all_entries, name="entries_check"),
    path(f"{ENTRIES}verified/", edit.verify_directory, name="contacts_verified"),
    path(f"{ENTRIES}import/", edit.import_list, name="entries_import"),
    path(f"{ENTRIES}link/", edit.list_town_records, name="entries_link"),
    path(ENTRY, edit.edit_entry, name="entry"),
    path(f"{ENTRY}remove/", edit.delete_entry, name="entry_remove"),
    path(f"{ENTRY}move/", edit.move_entry, name="entry_move"),
    path(f"{ENTRY}check/", edit.verify_entry, name="entry_check"),
    path(f"{PLAN}stakes.geojson", downloads.download_public_geojson, STAKES, name="stakes_geojson"),
    path(f"{PLAN}means.geojson", downloads.download_public_geojson, MEANS, name="means_geojson"),
    path(f"{PLAN}staff/stakes.geojson", downloads.download_staff_geojson, STAKES, name="staff_stakes_geojson"),
    path(f"{PLAN}staff/means.geojson", downloads.download_staff_geojson, MEANS, name="staff_means_geojson"),
    path(f"{PLAN}staff/directory.csv", downloads.download_directory, name="directory_csv"),
    path(f"{PLAN}staff/means.csv", downloads.download_inventory, name="means_csv"),
    path(f"{PLAN}neighbours/", downloads.neighbour_list, name="neighbours"),
]
