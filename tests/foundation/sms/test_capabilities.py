"""What each gateway declares, and the texts that obey it."""

import pytest
from django.conf import settings

from boucle.foundation.sms import jobs, links, queries
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.backends.base import Backend
from tests.foundation.sms.helpers import NUMBER, send

pytestmark = [pytest.mark.essential, pytest.mark.django_db]


class ThirdPartyBackend(Backend):
    def send(self, message):
        return "7"


@pytest.mark.parametrize(
    ("gateway", "sender", "origin", "has_links", "has_replies"),
    [
        ("ovh", "", "https://bron.example", False, True),
        ("ovh", "Mairie", "https://bron.example", True, False),
        ("ovh", "+33639980000", "https://bron.example", True, True),
        ("brevo", "Mairie", "https://bron.example", True, False),
        ("android", "Mairie", "https://bron.example", True, True),
        ("android", "", "http://bron.example", True, False),
        ("generic", "", "http://bron.example", True, True),
    ],
    indirect=["gateway"],
)
def test_capabilities_follow_the_settings(gateway, monkeypatch, settings, sender, origin, has_links, has_replies):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", sender)
    settings.ORIGIN = origin
    assert (queries.can_send_links(), queries.can_receive_replies()) == (has_links, has_replies)


def test_a_backend_that_declares_nothing_keeps_working(monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_BACKEND", f"{__name__}.ThirdPartyBackend")
    assert (send().status, queries.can_send_links(), queries.can_receive_replies()) == ("sent", True, True)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Venez. https://bron.example/a/b?c=1", "Venez."),
        ("Votre page : HTTP://10.0.0.2:8000/x Merci", "Votre page. Merci"),
        ("Voir https://bron.example/a, puis sortez", "Voir, puis sortez"),
        ("Voir www.vigicrues.gouv.fr", "Voir www. vigicrues. gouv. fr"),
        ("Voir bit.ly/abc ou 192.168.1.2/x", "Voir bit. ly/abc ou 192. 168. 1. 2/x"),
        ("Sortez.Fermez le gaz", "Sortez. Fermez le gaz"),
        ("1.5 m... Appelez le 04.65.71.00.01 ou le 02.123.45.67", None),
    ],
)
def test_links_are_removed_and_no_word_is_lost(text, expected):
    assert links.remove_links(text) == links.remove_links(expected or text) == (expected or text)


@pytest.mark.parametrize("gateway", ["ovh"], indirect=True)
def test_no_link_leaves_from_the_short_number_even_if_it_was_queued_earlier(gateway, monkeypatch):
    text = "Venez. https://bron.example/a"
    enqueue.enqueue_sms(batch="a", number=NUMBER, text=text, territory=None)
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "")
    assert enqueue.enqueue_sms(batch="b", number=NUMBER, text=text, territory=None).text == "Venez."
    jobs.send_all_due()
    assert gateway.sent == [(NUMBER, "Venez.")] * 2
