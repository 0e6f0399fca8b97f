"""A resident who texts the town gets an answer, and staff can write back."""

from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.crisis.models import Reply, Signal
from boucle.foundation.core import clock
from boucle.foundation.sms import jobs as sms_jobs
from boucle.foundation.territories import actions as territories_actions
from tests import scenes
from tests.factories import contributions, rooms
from tests.foundation.sms.helpers import reply
from tests.html_forms import submit

TRAPPED = "Au secours, ma mère est coincée, l’eau monte"


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def list_sent(gateway):
    sms_jobs.send_all_due()
    return [text for _number, text in gateway.sent]


def test_a_call_for_help_gets_the_emergency_numbers_and_the_address_joins_its_signal(crew, gateway):
    reply(TRAPPED)
    [answer] = list_sent(gateway)
    assert "112" in answer and "114" in answer and "adresse" in answer
    reply("12 chemin des Vignes")
    assert [message.text for message in Signal.objects.get().messages.order_by("pk")] == [
        TRAPPED,
        "12 chemin des Vignes",
    ]


def test_a_machine_that_answers_every_sms_gets_two_at_most(crew, gateway):
    reply("Un arbre est couché dans le parc")
    for minute in range(6):
        with clock.freeze(clock.now() + timedelta(minutes=minute)):
            reply(f"Au secours, danger de mort : {list_sent(gateway)[-1]}")
    assert len(list_sent(gateway)) == 2


def test_staff_reply_from_the_signal_once_and_see_the_conversation(crew, gateway):
    reply(TRAPPED)
    client, path = Client(), f"/room/{crew.room.pk}/signals/{Signal.objects.get().pk}/"
    client.force_login(crew.phone)
    page = client.get(path)
    for _twice in range(2):
        assert submit(client, page, do="reply", text="Montez au grenier").status_code == 302
    assert "Montez au grenier" in client.get(path).text
    assert sum("Montez au grenier" in text for text in list_sent(gateway)) == 1
    assert [each.delivery_state for each in Reply.objects.all()] == ["sent", "sent"]
    assert Signal.objects.get().unread_since is None


@pytest.mark.django_db
def test_an_sms_outside_a_crisis_is_answered_too(gateway):
    contributions.theme()
    territories_actions.open_territory(territory=contributions.commune())
    reply(TRAPPED)
    assert "112" in list_sent(gateway)[0]
