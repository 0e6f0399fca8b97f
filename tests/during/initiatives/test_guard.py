"""Spam protection: honeypot, timing, throttling, proof of work, and email confirmation without scripts."""

import re
from datetime import timedelta
from typing import Any

import pytest
from altcha import v1 as altcha
from django.core.cache import cache
from django.test import Client, RequestFactory

from boucle.during.initiatives.actions import proposals
from boucle.during.initiatives.models import PendingProposal
from boucle.foundation.core import clock
from boucle.foundation.guard import rules
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.queries import diagnostics
from boucle.foundation.territories.models import Territory
from tests.factories import initiatives as initiatives_factories

pytestmark = pytest.mark.django_db
PROPOSE = "/t/metropole-de-lyon/propose/"


@pytest.fixture(autouse=True)
def lyon() -> Territory:
    cache.clear()
    return initiatives_factories.metropole()


def send(client: Client, status: int = 200, **changes: Any) -> str:
    answer = client.post(PROPOSE, initiatives_factories.build_form_data(**changes), headers={"accept-language": "fr"})
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def set_submission_count(number: int = rules.PROOF_THRESHOLD) -> None:
    cache.set(rules.build_throttle_key(rules.hash_network("127.0.0.1")), number)


def solved() -> str:
    """What a script sends: the challenge, solved."""
    asked = altcha.Challenge(
        algorithm="SHA-256",
        challenge=(given := rules.create_challenge())["challenge"],
        max_number=given["maxNumber"],
        salt=given["salt"],
        signature=given["signature"],
    )
    found = altcha.solve_challenge(asked)
    assert found is not None
    return altcha.Payload("SHA-256", asked.challenge, found.number, asked.salt, asked.signature).to_base64()


def test_the_honeypot_field_must_stay_empty(client: Client) -> None:
    assert "Un champ masqué a été rempli." in send(client, 422, website="http://spam.example")


def test_three_seconds_are_too_fast_and_a_day_is_too_long(client: Client) -> None:
    assert "C’était très rapide." in send(client, 422, stamp=initiatives_factories.stamp(1))
    html = send(client, 422, stamp=initiatives_factories.stamp(25 * 3600))
    assert "Ce formulaire était ouvert depuis plus d’un jour." in html
    fresh = re.search(r'name="stamp" value="([^"]+)"', html)
    assert fresh is not None
    clock_later = {"stamp": initiatives_factories.stamp(5)}
    send(client, **clock_later)


@pytest.mark.parametrize("stamp", ["", "forged", "1700000000:forged", "\x00"])
def test_a_forged_stamp_is_refused(client: Client, stamp: str) -> None:
    send(client, 422, stamp=stamp)


def test_no_ip_address_is_stored_only_a_daily_hash_of_the_network(monkeypatch: pytest.MonkeyPatch) -> None:
    hashed = rules.hash_network("192.0.2.17")
    assert hashed != rules.hash_network("192.0.2.200")
    assert hashed != rules.hash_network("192.0.3.17")
    assert rules.hash_network("2001:db8:0:1::5") == rules.hash_network("2001:db8:0:ff::9")
    assert "192.0" not in hashed
    today = clock.today()
    monkeypatch.setattr(clock, "today", lambda: today + timedelta(days=1))
    assert hashed != rules.hash_network("192.0.2.17")


def test_behind_our_proxy_the_client_ip_is_the_one_it_saw(settings: Any) -> None:
    request = RequestFactory().get("/", headers={"x-forwarded-for": "203.0.113.9, 198.51.100.7"})
    assert rules.get_client_ip(request) == "127.0.0.1"
    settings.BOUCLE = {**settings.BOUCLE, "BEHIND_PROXY": True}
    assert rules.get_client_ip(request) == "198.51.100.7"
    assert rules.hash_network("not an address") == rules.hash_network("")


def test_only_trusted_proxies_are_believed(settings: Any) -> None:
    settings.BOUCLE = {**settings.BOUCLE, "BEHIND_PROXY": True, "TRUSTED_PROXIES": ["127.0.0.1", "10.0.3.0/24"]}
    output = {"x-forwarded-for": "192.0.2.1, 203.0.113.9, 10.0.3.7"}  # the first was forged by the visitor
    assert rules.get_client_ip(RequestFactory().get("/", headers=output)) == "203.0.113.9"
    assert rules.get_client_ip(RequestFactory().get("/", headers=output, REMOTE_ADDR="198.51.100.4")) == "198.51.100.4"


def test_an_unconfigured_proxy_is_detected_but_a_forged_header_is_not() -> None:
    output = {"x-forwarded-for": "203.0.113.9"}
    rules.get_client_ip(RequestFactory().get("/", headers=output, REMOTE_ADDR="198.51.101.4"))
    assert diagnostics.diagnose_proxy().level == "ok"
    rules.get_client_ip(RequestFactory().get("/", headers=output))
    assert "BOUCLE_BEHIND_PROXY=1" in diagnostics.diagnose_proxy().remedy


def test_a_quiet_network_gets_no_challenge(client: Client) -> None:
    assert "data-challenge" not in client.get(PROPOSE).content.decode()
    send(client)
    assert Contribution.objects.count() == 1


def test_a_busy_network_must_solve_a_proof_of_work_once(client: Client) -> None:
    set_submission_count()
    assert 'data-challenge="/challenge/"' in client.get(PROPOSE).content.decode()
    proof = solved()
    send(client, proof=proof)
    assert Contribution.objects.count() == 1
    html = send(client, proof=proof, is_seen="1")
    assert "Dernière étape : ouvrez votre courriel" in html
    assert Contribution.objects.count() == 1


@pytest.mark.parametrize("proof", ["", "x", "e30=", "bnVsbA==", "W10=", "é", "eyJhbGdvcml0aG0iOiAxfQ=="])
def test_an_invalid_proof_is_rejected(client: Client, proof: str) -> None:
    set_submission_count()
    assert "Dernière étape" in send(client, proof=proof)
    assert not Contribution.objects.exists()


def test_without_scripts_the_fiche_awaits_email_confirmation(client: Client) -> None:
    set_submission_count()
    send(client)
    waiting = PendingProposal.objects.get()
    email = OutgoingEmail.objects.get()
    assert (email.template, email.contact) == ("confirm_proposal", waiting.contact)
    path = email.once["private_path"]
    asked = client.get(path, headers={"accept-language": "fr"})
    assert asked.status_code == 200
    assert not Contribution.objects.exists()
    html = client.post(path, headers={"accept-language": "fr"}).content.decode()
    assert "Merci, nous avons bien reçu votre fiche" in html
    assert Contribution.objects.get().title == "Soupe chaude, salle des fêtes"
    assert Contact.objects.get().email == "moi@soupe.example"
    assert not PendingProposal.objects.exists()
    assert client.post(path).status_code == 410


def test_an_unconfirmed_form_sent_twice_is_stored_once(client: Client) -> None:
    set_submission_count()
    entered = initiatives_factories.build_form_data()
    for _ in range(2):
        assert client.post(PROPOSE, entered).status_code == 200
    assert (PendingProposal.objects.count(), Contact.objects.count(), OutgoingEmail.objects.count()) == (1, 1, 1)


def test_without_script_nor_e_mail_the_form_asks_for_one(client: Client) -> None:
    set_submission_count()
    html = send(client, 422, email="", phone="06 00 00 00 00")
    assert "Indiquez un courriel : nous y envoyons un lien de confirmation." in html


def test_an_unconfirmed_submission_is_deleted_with_its_email_address(client: Client) -> None:
    set_submission_count()
    send(client)
    assert proposals.purge_expired() == 0
    PendingProposal.objects.update(created_at=clock.now() - timedelta(days=3))
    assert proposals.purge_expired() == 1
    assert (PendingProposal.objects.count(), Contact.objects.count(), OutgoingEmail.objects.count()) == (0, 0, 0)


def test_a_network_over_the_limit_is_blocked_for_an_hour(client: Client) -> None:
    set_submission_count(rules.BLOCK_THRESHOLD)
    assert "Énormément de formulaires" in send(client, 429)


def test_on_a_busy_network_a_message_needs_a_proof_but_a_report_never_does(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    set_submission_count()
    refused = client.post(f"/f/{row.reference}/message/", initiatives_factories.guarded(text="Bonjour"))
    assert refused.status_code == 422
    sent = client.post(f"/f/{row.reference}/message/", initiatives_factories.guarded(text="Bonjour", proof=solved()))
    assert sent.status_code == 200
    assert (
        client.post(f"/f/{row.reference}/report/", initiatives_factories.guarded(text="Porte close")).status_code == 200
    )
