"""A unit or scale in a header applies to the column's bare numbers, in every importer."""

import io

import pytest

from boucle.before.dominos.engine import cells, table_reader
from boucle.foundation.files.cells import numbers, units
from boucle.together.consultations.engine import quota_files


@pytest.mark.parametrize(
    "header, cost",
    [
        *((each, 4000) for each in ("Coût (k€)", "Coût K€ TTC", "Coût en milliers d’euros", "Coût (x 1 000 €)")),
        *((each, 4_000_000) for each in ("Coût (M€)", "Coût en millions")),
        *((each, 4) for each in ("Coût (€)", "Coût (max 50 k€)", "Coût (TVA 20 %)", "Coût (max 21 000 €)")),
        *((each, None) for each in ("Coût (%)", "Coût (€/m²)")),
    ],
)
def test_a_cost_is_converted_or_rejected(header, cost):
    assert numbers.parse_number(units.add_unit("4", header), units=numbers.EUROS).value == cost


def test_dominoes_read_the_unit_of_every_numeric_column():
    names = {each: each for each in ("people", "failure", "autonomy")}
    file = io.BytesIO(b"people (milliers);failure (%);autonomy (semaines)\n2,5;0,5;1\n3;1;30'\n4;1;aucune\n")
    [block] = table_reader.iter_blocks(file, names, (), [])
    assert cells.parse_numbers(block.get("people"), is_whole=True)[0] == 2500
    assert cells.parse_numbers(block.get("failure"), units=numbers.PROBABILITY)[0] == 0.005
    assert cells.parse_hours(block.get("autonomy")).tolist() == [168, 0.5, 0]
    assert cells.resolve_overnight("18h30", "6h le lendemain") == "30:00"


def test_a_quota_in_percent_is_not_a_count():
    file = io.BytesIO(b"category;value;min (%);max\nage;jeune;20;30\n")
    [(_line, row)] = quota_files.read_rows(file, quota_files.QUOTA_COLUMNS, "quotas")
    assert numbers.parse_number(row["min"], units=numbers.PEOPLE).is_unclear
