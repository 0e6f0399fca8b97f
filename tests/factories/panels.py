"""A consultation's list of people, read without the import page."""

from boucle.together.consultations.panel import imports


def parse_people(file, notes=None):
    """Parse a list with the guessed columns. Parsing notes are appended to `notes`."""
    notes = [] if notes is None else notes
    sheet = imports.read_sheet(file)
    notes += sheet.notes
    people = imports.parse_rows(sheet.rows, imports.guess_mapping(sheet.table.columns, sheet.rows), notes)
    notes += imports.count_by_section(sheet.rows, people)
    return people
