"""The name that a crisis gets when staff give none."""

from datetime import UTC, datetime

from django.utils import translation

from boucle.foundation.core import clock
from boucle.foundation.situations import queries
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.models import Territory


def test_a_crisis_is_named_in_the_language_of_the_site():
    flood = Template(name_fr="Inondation", name_en="Flood")
    with translation.override("en"), clock.freeze(datetime(2027, 3, 9, 12, tzinfo=UTC)):
        name = queries.build_default_name(flood, Territory(name="Bron"))
    assert name.split() == ["Inondation,", "Bron,", "9", "mars"]
