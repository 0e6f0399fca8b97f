"""Reports, messages passed on, claims."""

import uuid
from datetime import timedelta
from typing import Any

import pytest
from django.core import mail
from django.core.exceptions import PermissionDenied
from django.db import IntegrityError, transaction
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.during.initiatives.actions import proposals, visitors
from boucle.during.initiatives.models import Claim, Report
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact, ContactReading, Contribution
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, open_items
from tests.factories import initiatives as initiatives_factories

pytestmark = pytest.mark.django_db


@scenes.scene
def lyon() -> Territory:
    return initiatives_factories.metropole()


def send(client: Client, row: Contribution, step: str, status: int = 200, **entered: Any) -> str:
    answer = client.post(
        f"/f/{row.reference}/{step}/", initiatives_factories.guarded(**entered), headers={"accept-language": "fr"}
    )
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def claimed(row: Contribution) -> Claim:
    return visitors.create_claim(
        contribution=row,
        organisation="Les Tilleuls",
        reason="C’est notre salle.",
        contact=lifecycle_actions.ContactDetails(email="bureau@tilleuls.example"),
        form_key=uuid.uuid4(),
    )


@pytest.mark.parametrize("step", ["report", "message", "claim"])
def test_each_form_opens_for_anybody_and_only_on_a_public_fiche(lyon: Territory, client: Client, step: str) -> None:
    row = initiatives_factories.published(lyon)
    assert client.get(f"/f/{row.reference}/{step}/").status_code == 200
    hidden = initiatives_factories.proposed(lyon).contribution
    assert client.get(f"/f/{hidden.reference}/{step}/").status_code == 404
    assert client.post(f"/f/{hidden.reference}/{step}/", initiatives_factories.guarded(text="x")).status_code == 404


def test_a_problem_is_reported_once_even_when_sent_twice(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    key = str(uuid.uuid4())
    for _ in range(2):
        assert "Merci." in send(client, row, "report", key=key, text="Porte close \x00<b>le lundi</b>")
    assert [report.text for report in Report.objects.all()] == ["Porte close <b>le lundi</b>"]
    assert "Décrivez le problème en quelques mots." in send(client, row, "report", 422, text=" ")


def test_a_message_reaches_the_author_and_shows_no_address(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    OutgoingEmail.objects.all().delete()
    html = send(client, row, "message", text="Puis-je venir à vélo ?", email="visiteur@velo.example")
    assert "auteur@tilleuls.example" not in html
    while jobs.send_due():
        pass
    sent = next(each for each in mail.outbox if "Puis-je venir à vélo ?" in each.body)
    assert sent.to == ["auteur@tilleuls.example"]
    assert sent.reply_to == ["visiteur@velo.example"]
    assert "Puis-je venir" not in str(list(OutgoingEmail.objects.values_list("context", "once")))


def test_a_message_sent_twice_is_passed_on_once(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    key = str(uuid.uuid4())
    for _ in range(2):
        send(client, row, "message", key=key, text="Bonjour", email="visiteur@velo.example")
    assert OutgoingEmail.objects.filter(template="relay").count() == 1
    assert Contact.objects.filter(purpose=Purpose.SENDER).count() == 1


def test_the_senders_address_is_deleted_within_a_week_even_while_the_fiche_is_public(
    lyon: Territory, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    row = initiatives_factories.published(lyon)
    send(client, row, "message", text="Bonjour", email="visiteur@velo.example")
    today = clock.today()
    monkeypatch.setattr(clock, "today", lambda: today + timedelta(days=8))
    assert proposals.purge_expired() == 1
    assert not Contact.objects.filter(purpose=Purpose.SENDER).exists()
    assert Contact.objects.filter(purpose=Purpose.AUTHOR).exists()


def test_nobody_can_write_where_no_address_was_given(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon, email="")
    assert client.get(f"/f/{row.reference}/message/").status_code == 404


def test_a_claim_waits_for_a_referent_with_its_address_apart(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    html = send(client, row, "claim", organisation="Les Tilleuls", email="bureau@tilleuls.example", reason="À nous.")
    assert "Après vérification par un référent" in html
    claim = Claim.objects.get()
    assert claim.contact is not None
    assert (claim.contact.purpose, claim.contact.email) == (Purpose.CLAIMANT, "bureau@tilleuls.example")
    send(client, row, "claim", 422, organisation="", email="pas une adresse", reason="")


def test_an_approved_claim_gives_a_new_link_and_ends_the_old_one(lyon: Territory) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    claim = claimed(row)
    secret = visitors.approve_claim(claim=claim, user=accounts.coordinator(lyon))
    assert queries.find_by_secret(secret) == row
    assert queries.find_by_secret(made.secret) is None
    author = Contact.objects.get(contribution=row, purpose=Purpose.AUTHOR)
    assert author.email == "bureau@tilleuls.example"
    email = OutgoingEmail.objects.get(template="claim_approved")
    assert (email.contact, secret in email.once["private_path"]) == (author, True)
    with pytest.raises(rules.NotAllowedError):
        visitors.approve_claim(claim=claim, user=accounts.coordinator(lyon))


def test_a_refused_claim_changes_nothing_and_deletes_the_email_address(lyon: Territory) -> None:
    made = initiatives_factories.proposed(lyon)
    claim = claimed(initiatives_factories.publish(made, lyon))
    refused = visitors.refuse_claim(claim=claim, user=accounts.coordinator(lyon))
    assert refused.is_approved is False
    assert queries.find_by_secret(made.secret) is not None
    assert not Contact.objects.filter(purpose=Purpose.CLAIMANT).exists()


def test_a_stranger_decides_about_nothing(lyon: Territory) -> None:
    row = initiatives_factories.published(lyon)
    claim = claimed(row)
    report = visitors.create_report(contribution=row, text="Porte close.", form_key=uuid.uuid4())
    stranger = accounts.stranger()
    for refused in (
        visitors.approve_claim,
        visitors.refuse_claim,
    ):
        with pytest.raises(PermissionDenied):
            refused(claim=claim, user=stranger)
    with pytest.raises(PermissionDenied):
        visitors.mark_report_handled(report=report, user=stranger)


def test_a_referent_sees_what_waits_and_decides_from_the_page(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    report = visitors.create_report(contribution=row, text="Porte close.", form_key=uuid.uuid4())
    claim = claimed(row)
    client.force_login(accounts.coordinator(lyon))
    listed = client.get("/requests/").content.decode()
    assert "Porte close." in listed
    assert "Les Tilleuls" in listed
    assert "bureau@tilleuls.example" not in listed
    address = f"/f/{row.reference}/requests/"
    assert "bureau@tilleuls.example" in client.get(address).content.decode()
    assert ContactReading.objects.exists()
    client.post(address, {"do": f"handle {report.pk}"})
    client.post(address, {"do": f"refuse {claim.pk}"})
    assert not Report.objects.filter(handled_at__isnull=True).exists()
    assert not Claim.objects.filter(is_approved__isnull=True).exists()
    client.post(address, {"do": f"approve {claim.pk}"})
    claim.refresh_from_db()
    assert claim.is_approved is False
    assert client.post(address, {"do": "approve 999999"}).status_code == 404
    assert client.post(address, {"do": "approve ²"}).status_code == 404


def test_strangers_and_anonymous_visitors_cannot_open_staff_pages(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    for address in ("/requests/", f"/f/{row.reference}/requests/"):
        assert client.get(address).status_code == 302
    client.force_login(accounts.stranger())
    for address in ("/requests/", f"/f/{row.reference}/requests/"):
        assert client.get(address).status_code == 403


def test_the_request_list_takes_a_fixed_number_of_queries(
    lyon: Territory, client: Client, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    rows = initiatives_factories.several(lyon, 4)
    client.force_login(accounts.coordinator(lyon))
    for row in rows:
        visitors.create_report(contribution=row, text="Porte close.", form_key=uuid.uuid4())
        claimed(row)
    with django_assert_max_num_queries(12):
        client.get("/requests/")


def test_a_decided_claim_has_a_date(lyon: Territory) -> None:
    claim = claimed(initiatives_factories.published(lyon))
    with pytest.raises(IntegrityError), transaction.atomic():
        Claim.objects.filter(pk=claim.pk).update(is_approved=True)


@pytest.mark.parametrize("step", ["message", "report"])
@pytest.mark.parametrize("data", [{"text": "Mon voisin se noie"}, {"text": "Venez au 3", "in_danger": "yes"}])
def test_a_call_for_help_about_a_fiche_reaches_the_referents(lyon: Territory, step: str, data: dict[str, Any]) -> None:
    without_cookies = Client(enforce_csrf_checks=True)
    assert "tel:112" in send(without_cookies, initiatives_factories.published(lyon), step, **data)
    [item], staff = open_items.list_items("fiche_report"), Client()
    staff.force_login(accounts.coordinator(lyon))
    assert item.is_urgent and data["text"] in staff.get(item.url).text
    Report.objects.update(handled_at=clock.now() - timedelta(days=31))
    proposals.purge_expired()
    assert not Report.objects.exists()


def test_a_fiche_that_calls_for_help_passes_the_guards_and_is_urgent(lyon: Territory, client: Client) -> None:
    data = initiatives_factories.build_form_data(
        title="Au secours", text="Mon voisin se noie", stamp=initiatives_factories.stamp(0), email=""
    )
    assert "signalé comme urgent" in client.post(f"/t/{lyon.slug}/propose/", data).text
    assert Contribution.objects.get().is_urgent


def test_the_sender_of_a_message_sees_that_it_was_not_sent(lyon: Territory, client: Client) -> None:
    row, key = initiatives_factories.published(lyon), uuid.uuid4()
    assert "non envoyé" not in send(client, row, "message", text="Bonjour", key=key)
    OutgoingEmail.objects.update(error_type="post")
    assert "non envoyé" in client.get(f"/f/{row.reference}/message/?delivery={key}").text
    assert "ne parvient pas à envoyer" in send(client, row, "message", text="Bonjour")
