"""Drive the page that all imports share."""

from tests.html_forms import submit


def confirm(client, preview, **changes):
    return submit(client, preview, go=1, **changes)


def undo(client, report):
    return submit(client, report, undo=report.context["undo_token"], follow=True)


def count(page):
    return {outcome: number for outcome, number in page.context["report"].counts.items() if number}


def import_as_guessed(importer, file):
    importer.mapping = importer.guess_mapping(sheet := importer.read(file, "a.csv"))
    return importer.run(sheet, is_dry_run=False)


def list_warnings(report):
    return [doubt for row in report.rows for doubt in row.doubts] + report.notes


def list_skipped(report):
    return [row.sentence for row in report.select("left_out")]
