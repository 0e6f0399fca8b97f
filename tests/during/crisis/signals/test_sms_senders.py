"""An SMS from a registered vulnerable person is linked to them."""

from datetime import timedelta

import pytest

from boucle.before.town.enums import Content
from boucle.during.crisis.models import Message
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.models import RegisterAccess
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.territories import actions as territories_actions
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import contributions, plan_entries, plans, rooms, situations
from tests.foundation.sms.helpers import reply


@pytest.mark.django_db
def test_the_signal_has_their_address_and_rings_without_setting_their_status(gateway):
    crew = rooms.crew()
    shared = {"territory": crew.room.situation.territory, "user": crew.mayor}
    [row] = register_actions.import_people(
        **shared, people=[ListedPerson("Jean Essai", "6 rue Haute", ("06.39.98.00.01",))]
    )
    campaign = calls_actions.start_campaign(**shared, name="Crue", script="", people=[row.person])
    reply("je ne peux plus respirer")
    assert crew.room.messages.get().contact.name == "Jean Essai, 6 rue Haute"
    assert crew.room.signals.filter(urgency=2, is_guessed=True).exists()
    assert campaign.callees.get().case.status == "to_warn" and RegisterAccess.objects.filter(action="view").exists()


@pytest.mark.django_db
def test_an_sms_from_somebody_never_texted_goes_to_the_town_that_lists_them(gateway):
    crew = rooms.crew()
    territory = crew.room.situation.territory
    subscribe(crew, "+33639980001")
    listed = [ListedPerson("Odile", "", ("06 39 98 00 02",))]
    register_actions.import_people(territory=territory, user=crew.mayor, people=listed)
    directory = plan_entries.section(Content.DIRECTORY, plans.plan(territory))
    plan_entries.entry(directory, ContactDetails(name="Alice", phone="04 65 71 00 03, 06 39 98 00 03"))
    with clock.freeze(clock.now() + timedelta(hours=1)):
        other = situations.situation(territories_actions.open_territory(territory=contributions.commune("Oullins")))
        for last_digit in "1234":
            reply(f"Au secours, l’eau entre chez moi {last_digit}", f"+3363998000{last_digit}")
    assert list(Message.objects.order_by("pk").values_list("room", flat=True)) == [crew.room.pk] * 3 + [other.pk]
