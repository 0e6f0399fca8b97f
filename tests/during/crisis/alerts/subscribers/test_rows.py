"""Which of a row's numbers are enrolled for alerts."""

import io

import pytest

from boucle.during.crisis.alerts.subscribers import rows
from boucle.during.mutual_aid.register import parser

pytestmark = pytest.mark.essential


def test_a_landline_needs_no_email_consent_and_an_employers_number_is_not_enrolled():
    content = "Nom;Téléphone;Tél employeur;SMS;Mail\nCros;0465710001;;;\nGil;0639980001;0639980002;oui;non\n"
    people = parser.parse_register(io.BytesIO(content.encode()), "list.csv").people
    parsed = [rows.parse_row(person, "FR", ["SMS", "Mail"]) for person in people]
    assert [(row.numbers, row.refusal) for row in parsed] == [(["+33465710001"], ""), (["+33639980001"], "")]
