"""The register's remarks stay readable."""

import io

from boucle.during.exchange.register import parser


def test_a_numeric_birth_date_is_read_and_a_contact_is_labelled_once():
    content = "Nom;Téléphone;Né(e) le;Personne à contacter Nom\nRoux;04 65 71 00 01;12500;Gay\nGil;;1934;\n"
    first, second = parser.parse_register(io.BytesIO(content.encode()), "list.csv").people
    assert "22/03/1934 (12500)" in first.remarks
    assert any(line.startswith("Personne à contacter Nom") for line in first.remarks.splitlines())
    assert second.remarks.endswith(" 1934")
