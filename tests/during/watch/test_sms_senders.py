"""An SMS from a registered vulnerable person is linked to them."""

import pytest

from boucle.during.exchange.calls import actions as calls_actions
from boucle.during.exchange.models import RegisterAccess
from boucle.during.exchange.register import actions as register_actions
from boucle.during.exchange.register.parser import ListedPerson
from tests.factories import watch
from tests.foundation.sms.helpers import reply


@pytest.mark.django_db
def test_the_signal_has_their_address_and_their_welfare_call_becomes_an_emergency(gateway):
    crew = watch.crew()
    shared = {"territory": crew.room.situation.territory, "user": crew.mayor}
    [row] = register_actions.import_people(
        **shared, people=[ListedPerson("Jean Essai", "6 rue Haute", ("06.39.98.00.01",))]
    )
    campaign = calls_actions.start_campaign(**shared, name="Crue", script="", people=[row.person])
    reply("je ne peux plus respirer")
    assert crew.room.messages.get().contact.name == "Jean Essai, 6 rue Haute"
    assert campaign.callees.get().is_urgent and RegisterAccess.objects.filter(action="view").exists()
