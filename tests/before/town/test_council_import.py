"""A town council, as the national register of elected officials lists it."""

import io

from boucle.before.town.models import Role
from boucle.before.town.records import types
from boucle.before.town.records.sets import TownEntries
from tests.before.plans.entries_import_helpers import import_entries

COUNCIL = """\
Code de la commune;Libellé de la commune;Nom de l'élu;Prénom de l'élu;Date de naissance;Libellé de la fonction
01269;Nantua;VASSEUR;Odile;02/03/1961;Maire
01269;Nantua;RIVIÈRE;Paul;14/07/1975;1er adjoint au Maire
01269;Nantua;FORT;Marc;30/11/1988;
01269;Nantua;BLANC;Lise;12/01/1990;
"""


def test_each_councillor_becomes_one_contact_even_without_a_function(empty_village) -> None:
    entries = TownEntries(empty_village.place, types.BY_MODEL[Role])
    for _time in range(2):
        import_entries(entry_set=entries, user=empty_village.user, file=io.BytesIO(COUNCIL.encode()), is_dry_run=False)
    assert sorted(Role.objects.values_list("contact__name", "function")) == [
        ("Lise BLANC", "Membre du conseil"),
        ("Marc FORT", "Membre du conseil"),
        ("Odile VASSEUR", "Maire"),
        ("Paul RIVIÈRE", "1er adjoint au Maire"),
    ]
