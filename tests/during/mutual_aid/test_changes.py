"""Withdrawing, erasing or correcting hides no emergency, defeats no report and distorts no deadline."""

from datetime import datetime, timedelta

import pytest
from django.test import Client
from django.utils import timezone

from boucle.during.mutual_aid.actions import flag_danger_by_key
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import erasure, workflow
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.queries import screening
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import read, staff_path

GRAVE = "Mon mari est inconscient, il ne respire plus"
CALM = {"text": "Monter mes courses", "theme": "manger", "cares": "none"}


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


@pytest.fixture
def staff(place: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(place))
    return client


def test_a_volunteer_who_erases_stays_reportable_by_name(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place)
    (lea, _), (kevin, kevin_secret) = (
        mutual_aid_factories.offer(place),
        mutual_aid_factories.offer(place, email="kevin@exemple.fr"),
    )
    Contact.objects.filter(contribution=lea.pk).update(name="Léa")
    Contact.objects.filter(contribution=kevin.pk).update(name="Kévin")
    workflow.record_outcome(match=mutual_aid_factories.agreed(need, lea), is_helper=True, happened=False)
    match, erase = mutual_aid_factories.agreed(need, kevin), f"/neighbours/offer/{kevin_secret}/erase/"
    assert "effacement est différé" in read(Client(), erase)
    page = read(Client(), erase, sure="1")
    assert "pas encore effectué" in page and "Canaris" not in page
    page = read(Client(), f"/neighbours/need/{secret}/")
    assert "problème avec Kévin" in page and "problème avec Léa" in page
    assert "le demandeur et Kévin" in read(staff, staff_path(need) + "?view=call")
    read(Client(), f"/neighbours/need/{secret}/match/", match=match.pk, do="report", text="Il a été grossier")
    assert list(Offer.objects.exclude(suspended_at=None)) == [kevin]
    assert "kevin@exemple.fr" in read(staff, staff_path(need))
    later = clock.now() + timedelta(days=31)
    with clock.freeze(later):
        assert erasure.run_pending_erasures() == 0
    read(staff, f"{staff_path(need)}do/", do="apart", match=match.pk)
    with clock.freeze(later):
        assert erasure.run_pending_erasures() == 1
    assert not Contact.objects.filter(name="Kévin").exists()


def test_a_volunteer_who_saw_nothing_is_not_reportable_and_is_erased_at_once(place: Territory) -> None:
    (need, secret), (helper, helper_secret) = mutual_aid_factories.need(place), mutual_aid_factories.offer(place)
    match = workflow.propose_match(need=need, offer=helper, user=None)
    read(Client(), f"/neighbours/need/{secret}/match/", match=match.pk, do="report", text=GRAVE)
    assert Offer.objects.get().suspended_at is None and Need.objects.get().is_urgent
    read(Client(), f"/neighbours/offer/{helper_secret}/erase/", sure="1")
    assert not Offer.objects.exists() and Need.objects.get().stage == Stage.WAITING


def test_restoring_cancels_a_pending_erasure(place: Territory) -> None:
    need, secret = mutual_aid_factories.need(place)
    mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    for verb in ("erase", "restore", "withdraw"):
        read(Client(), f"/neighbours/need/{secret}/{verb}/", sure="1")
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert erasure.run_pending_erasures() == 0


@pytest.mark.parametrize("verb", ["withdraw", "erase"])
def test_an_emergency_stays_before_staff_until_checked(place: Territory, staff: Client, verb: str) -> None:
    need, secret = mutual_aid_factories.need(place, GRAVE)
    path, board = f"/neighbours/need/{secret}/{verb}/", f"/t/{place.slug}/neighbours/board/"
    assert "les agents gardent cette demande" in read(Client(), path)
    assert "tout de même vérifier" in read(Client(), path, sure="1")
    assert (
        Client().delete("/api/v1/follow?erase=true", headers={"Authorization": f"Bearer {secret}"}).status_code == 409
    )
    read(staff, f"{staff_path(need)}do/", do="claim")
    with clock.freeze(clock.now() + timedelta(hours=2)):
        [item] = mutual_aid_factories.items("need", unattended=True)
        assert item.is_urgent and "retirée par son auteur" in item.status and erasure.run_pending_erasures() == 0
    page = read(staff, staff_path(need))
    assert "Urgence" in page and "04 00 00 00 07" in page and GRAVE in read(staff, board)
    read(staff, f"{staff_path(need)}do/", do="lower")
    assert not mutual_aid_factories.items("need") and erasure.run_pending_erasures() == (verb == "erase")
    assert ("a été effacée" in staff.get(staff_path(need), follow=True).content.decode()) == (verb == "erase")


def test_the_second_detector_still_reads_a_withdrawn_request(place: Territory) -> None:
    _, secret = mutual_aid_factories.need(place)
    read(Client(), f"/neighbours/need/{secret}/withdraw/", sure="1")
    [(key, _)] = screening.list_recent_texts(clock.now() - timedelta(hours=1))
    flag_danger_by_key(key)
    assert mutual_aid_factories.items("need")[0].is_urgent


def test_an_emergency_is_closed_only_by_a_handover(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, GRAVE)
    for command in ("unmet", "met"):
        read(staff, f"{staff_path(need)}do/", do=command, outcome="Personne")
        assert Need.objects.get().is_urgent
    read(staff, f"{staff_path(need)}do/", do="refer", service="SAMU")
    assert Need.objects.get().stage == Stage.REFERRED


def test_whoever_withdrew_an_emergency_does_not_learn_of_its_handover(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place, GRAVE)
    read(Client(), f"/neighbours/need/{secret}/withdraw/", sure="1")
    read(staff, f"{staff_path(need)}do/", do="refer", service="Gendarmerie")
    assert Need.objects.get().stage == Stage.REFERRED and not need.notifications.exists()
    assert "Gendarmerie" not in read(Client(), f"/neighbours/need/{secret}/")


def test_a_weekly_request_keeps_its_weekday_and_time(place: Territory) -> None:
    def local(month: int, day: int, hour: int) -> datetime:
        return datetime(2027, month, day, hour, tzinfo=timezone.get_current_timezone())

    with clock.freeze(local(3, 19, 20)):
        need, secret = mutual_aid_factories.need(place, is_weekly=True, due_on="2027-03-20", due_time="10:00")
        match = mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
        workflow.record_outcome(match=match, is_helper=False, happened=True)
        assert Need.objects.get().deadline == local(3, 27, 10) and "27 mars" in read(
            Client(), f"/neighbours/need/{secret}/"
        )
    with clock.freeze(local(3, 29, 12)):  # the clocks have changed
        assert Need.objects.get().deadline == local(4, 3, 10)
        workflow.record_outcome(match=match, is_helper=True, happened=False)
        assert Need.objects.get().due_at == local(4, 3, 10)


def test_a_default_deadline_is_marked_as_such_until_it_is_set(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place, "Des courses dans trois semaines")
    paths = (staff_path(need), f"/neighbours/need/{secret}/", f"/t/{place.slug}/neighbours/board/")
    assert all("aucune date saisie" in read(staff, path) for path in paths)
    day = clock.today() + timedelta(days=21)
    read(staff, f"{staff_path(need)}do/", do="deadline", due_on=day.isoformat())
    assert not any("aucune date saisie" in read(staff, path) for path in paths)


def test_the_address_and_phone_can_be_corrected(place: Territory, staff: Client) -> None:
    (need, secret), (helper, helper_secret) = (
        mutual_aid_factories.need(place, email=""),
        mutual_aid_factories.offer(place),
    )
    mutual_aid_factories.agreed(need, helper)
    revise = f"/neighbours/need/{secret}/revise/"
    assert "7 rue des Canaris" in read(Client(), revise)
    assert [Client().post(revise, {**CALM, "phone": phone}).status_code for phone in ("", "04 65")] == [422, 422]
    read(Client(), revise, **CALM, address="9 rue des Essais", phone="04 65 71 20 01")
    workflow.answer_match(match=Match.objects.get(), is_helper=True, agrees=True)
    assert "9 rue des Essais" in read(Client(), f"/neighbours/offer/{helper_secret}/")
    assert Match.objects.get().notifications.filter(event="changed").exists()
    read(Client(), revise, text=GRAVE, address="", phone="?")
    page = read(staff, staff_path(need))
    assert "9 rue des Essais" in page and "04 65 71 20 01" in page


def test_a_commune_without_its_own_pages_prints_slips(place: Territory, client: Client) -> None:
    commune = contributions.commune("Oullins")
    around = Territory.objects.filter(inward__inside=commune).exclude(pk=commune.pk).earliest("inward__distance")
    territories_actions.open_territory(territory=around)
    client.force_login(accounts.coordinator(commune))
    slip = f"/t/{commune.slug}/neighbours/slip.pdf"
    assert slip in read(client, f"/t/{commune.slug}/neighbours/board/")
    assert client.get(slip).content.startswith(b"%PDF")
