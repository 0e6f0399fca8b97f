"""Helpers that `test_offline.py` shares with other tests."""

from types import SimpleNamespace

from boucle.during.crisis.log import importer


def import_entries(*, room, file, name, user, role, notes=None):
    log = importer.LogImporter(room, user, role)
    sheet = log.read(file, name)
    report = log.review(sheet, log.guess_mapping(sheet), {})
    log.commit()
    if notes is not None:
        notes += report.notes
    return [
        SimpleNamespace(number=None, is_duplicate=False, error=row.doubts[0])
        if row.outcome == "left_out"
        else SimpleNamespace(
            number=room.entries.get(uid=row.record.uid).number, is_duplicate=row.outcome == "known", error=""
        )
        for row in report.rows
    ]
