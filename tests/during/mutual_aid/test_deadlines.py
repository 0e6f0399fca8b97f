"""Every need has an owner and a deadline, and whoever no message reaches is called."""

from collections.abc import Iterator
from datetime import datetime, timedelta

import pytest
from django.core import mail
from django.test import Client
from django.utils import timezone

from boucle.commons.moderation.actions import close
from boucle.during.mutual_aid.board import queries as board_queries
from boucle.during.mutual_aid.enums import Event, MatchStatus, Stage
from boucle.during.mutual_aid.matching.actions import periodic, workflow
from boucle.during.mutual_aid.models import Need, Notification
from boucle.foundation.core import clock, phones
from boucle.foundation.lifecycle import jobs as lifecycle_jobs
from boucle.foundation.lifecycle.actions.contact import purge_contacts
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, situations
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import propose, read, staff_path

LANDLINE = "04 65 71 20 01"


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


@pytest.fixture(autouse=True)
def morning() -> Iterator[None]:
    with clock.freeze(timezone.localtime().replace(hour=10, minute=0)):
        yield


@pytest.fixture
def staff(place: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(place, name="Nadia"))
    return client


def work_after(**delay: float) -> datetime:
    """Run the worker after that delay."""
    later = clock.now() + timedelta(**delay)
    with clock.freeze(later):
        messages_jobs.send_due()
        periodic.process_matches()
        messages_jobs.send_due()
    return later


def test_a_need_due_today_is_late_the_same_day_when_the_helper_is_silent(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place, "Du pain pour ce soir")
    workflow.propose_match(need=need, offer=mutual_aid_factories.offer(place)[0], user=None)
    work_after(hours=2.5)
    assert sum("Rappel" in each.subject for each in mail.outbox) == 2
    with clock.freeze(work_after(hours=4.5)):
        need.refresh_from_db()
        assert need.stage == Stage.WAITING and not need.is_late and mutual_aid_factories.items("need", unattended=True)
    with clock.freeze(work_after(hours=9)):
        assert "En retard de 1 h" in read(staff, f"/t/{place.slug}/neighbours/board/")
        assert "L’échéance est passée" in read(Client(), f"/neighbours/need/{secret}/")


def test_a_request_taken_for_spam_still_learns_that_it_is_overdue(place: Territory) -> None:
    need, _secret = mutual_aid_factories.need(place, "Du pain")
    Need.objects.update(needs_review=True)
    work_after(hours=30)
    assert list(need.notifications.values_list("event", flat=True)) == ["overdue"]


def test_taking_a_need_on_silences_it_until_its_deadline_nears(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place)
    assert "Non prise en charge" in read(staff, staff_path(need)) and mutual_aid_factories.items(
        "need", unattended=True
    )
    assert "<dt>Suivie par</dt><dd>Nadia" in read(staff, f"{staff_path(need)}do/", do="claim")
    read(staff, f"{staff_path(need)}do/", do="deadline", due_on=clock.today() + timedelta(days=5), due_time="12:00")
    for days, is_unattended in ((4, False), (4.2, True)):
        with clock.freeze(clock.now() + timedelta(days=days)):
            assert bool(mutual_aid_factories.items("need", unattended=True)) == is_unattended


def test_a_match_due_in_three_weeks_stands_until_that_day(place: Territory) -> None:
    need, _ = mutual_aid_factories.need(place, due_on=str(clock.today() + timedelta(days=21)))
    match = mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    for days, events in ((7, []), (20.5, [Event.UPCOMING]), (21.5, [Event.UPCOMING])):
        work_after(days=days)
        assert [each.event for each in need.notifications.all()][4:] == events
    work_after(days=22)
    match.refresh_from_db()
    assert match.status == MatchStatus.AGREED and need.notifications.filter(event=Event.CHECK).count() == 2


def test_a_helper_alone_cannot_close_a_need(place: Territory) -> None:
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0])
    workflow.record_outcome(match=match, is_helper=True, happened=True)
    work_after(days=3)
    with clock.freeze(work_after(days=10)):
        assert (
            mutual_aid_factories.items("need", unattended=True)[0].status
            == "en retard, aide non confirmée par le demandeur"
        )


def test_a_landline_user_is_called_and_keeps_the_volunteer_meanwhile(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    helper, secret = mutual_aid_factories.offer(place)
    match = workflow.propose_match(need=need, offer=helper, user=None)
    workflow.answer_match(match=match, is_helper=True, agrees=True)
    work_after(days=3)
    callbacks, press = f"/t/{place.slug}/neighbours/board/callbacks/", f"{staff_path(need)}do/"
    page = read(staff, callbacks)
    assert (
        LANDLINE in page and "Vérification : non vérifié" in page and len(mutual_aid_factories.items("callback")) == 1
    )
    asked = Notification.objects.get(is_for_helper=False)
    answer = {"do": "yes", "side": "needy", "match": match.pk, "notification": asked.pk, "callbacks": place.slug}
    assert "Sami a accepté" in read(staff, press, **answer)
    asked.refresh_from_db()
    assert asked.called_at and mutual_aid_factories.items("need", unattended=True)
    own = f"/neighbours/offer/{secret}/"
    assert "un agent doit appeler" in read(Client(), f"{own}match/", match=match.pk, do="write", text="Je viens à 18 h")
    assert "Je viens à 18 h" in read(staff, f"/t/{place.slug}/neighbours/board/callbacks/")
    messages_jobs.send_due()
    assert len(mutual_aid_factories.items("callback")) == 1, "one call passes on the agreement and the message"
    for each in Notification.objects.filter(is_for_helper=False):
        assert each.email is None
        read(staff, press, do="called", notification=each.pk)
    assert "Personne à rappeler" in read(staff, callbacks) and "transmis par un agent" in read(Client(), own)


def test_three_unanswered_callbacks_ask_for_a_visit(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    workflow.close_need(need, Stage.UNMET, outcome="Personne de libre")
    for _attempt in range(3):
        page = read(staff, f"{staff_path(need)}do/", do="unanswered", notification=need.notifications.get().pk)
    assert "Prévoyez une visite" in page and mutual_aid_factories.items("callback")[0].is_urgent


def test_an_undelivered_email_becomes_a_callback(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place)
    workflow.propose_match(need=need, offer=mutual_aid_factories.offer(place, phone="06 39 98 00 01")[0], user=None)
    assert mutual_aid_factories.items("callback") == []
    with clock.freeze(clock.now() + timedelta(minutes=3)):
        page = read(staff, staff_path(need))
        assert (
            "tel:0639980001" in page and "tel:0400000007" in page and len(mutual_aid_factories.items("callback")) == 2
        )
        messages_jobs.send_due()
        assert mutual_aid_factories.items("callback") == []


@pytest.mark.parametrize(
    ("phone", "country", "is_mobile"),
    [
        ("06 39 98 00 01", "FR", True),
        ("09 70 00 00 01", "FR", False),
        ("04 70 12 34 56", "FR", False),
        ("0470/12.34.56", "BE", True),
        ("04 345 67 89", "BE", False),
        ("071 12 34 56", "BE", False),
        ("+32 470 12 34 56", "FR", True),
        ("06 39 98 00 01 ou 04 65 71 20 01", "FR", False),
    ],
)
def test_mobiles_are_distinguished_from_landlines(phone: str, country: str, is_mobile: bool) -> None:
    assert phones.is_mobile(phone, country) == is_mobile


def test_the_board_puts_emergencies_first_and_pages_the_rest(
    place: Territory, staff: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(board_queries, "PAGE_SIZE", 2)
    for text in ("Du pain pour ce soir", "Du lait", "Il est inconscient et ne respire plus"):
        mutual_aid_factories.need(place, text)
    board = f"/t/{place.slug}/neighbours/board/"
    page = read(staff, board)
    assert page.index("inconscient") < page.index("Du pain") and "1–2 / 3" in page
    assert "Du lait" in read(staff, f"{board}?page=2")


def test_pages_and_emails_give_the_number_of_the_town(place: Territory, staff: Client) -> None:
    board, levels = f"/t/{place.slug}/neighbours/board/", {"home": 1, "children": 3, "money": 2, "medicine": 2}
    assert "aucun numéro" in read(staff, board) and "votre commune" in read(Client(), f"/t/{place.slug}/neighbours/")
    read(staff, f"{board}rules/", **levels, phone="04 65 71 00 00")
    _need, secret = mutual_aid_factories.need(place)
    for path in (f"/t/{place.slug}/neighbours/", f"/t/{place.slug}/neighbours/ask/", f"/neighbours/need/{secret}/"):
        assert "tel:0465710000" in read(Client(), path)
    messages_jobs.send_due()
    assert "04 65 71 00 00" in mail.outbox[0].body


def test_open_needs_outlive_their_situation_and_the_purge(place: Territory, staff: Client) -> None:
    situation = contributions.situation(place)
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0])
    waiting, secret = mutual_aid_factories.need(place, "Du lait")
    spare, _ = mutual_aid_factories.offer(place)
    close.process_closing(situation=close.close_situation(situation=situation, by=accounts.coordinator(place)))
    while lifecycle_jobs.process_outbox():
        pass
    match.refresh_from_db()
    assert match.status == MatchStatus.AGREED and len(mutual_aid_factories.items("need")) == 2
    assert "Du beurre" in read(
        Client(), f"/neighbours/need/{secret}/revise/", text="Du beurre", theme="manger", cares="none"
    )
    waiting.contribution.refresh_from_db()
    assert "Bénévole sollicité" in read(staff, f"{staff_path(waiting)}do/", **propose(waiting, spare))
    with clock.freeze(work_after(days=500)):
        purge_contacts()
        assert waiting.contribution.contacts.exists()
    read(staff, f"{staff_path(waiting)}do/", do="met")
    periodic.process_matches()
    with clock.freeze(clock.now() + timedelta(days=500)):
        purge_contacts()
    assert not waiting.contribution.contacts.exists()


def test_a_doubtful_request_without_a_theme_learns_that_it_is_overdue_during_a_crisis(place: Territory) -> None:
    need, _secret = mutual_aid_factories.need(place, "Du pain")
    Need.objects.update(needs_review=True)
    Contribution.objects.filter(pk=need.pk).update(theme=None, situation=situations.situation(place))
    work_after(hours=30)
    assert list(need.notifications.values_list("event", flat=True)) == ["overdue"]
