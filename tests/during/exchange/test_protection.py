"""Nothing is disclosed before consent, the theme sets the trust level, and a report suspends the volunteer."""

from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client

from boucle.during.exchange.deciding.queries import find_least_trust
from boucle.during.exchange.enums import Stage, Standing, Trust
from boucle.during.exchange.matching import actions, erasure, jobs, reports, searching
from boucle.during.exchange.models import HelpRules, Match, Need, Notification, Offer
from boucle.during.exchange.volunteers import actions as volunteers
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.messages import jobs as emails
from boucle.foundation.messages.models import Letter
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import exchange as factory
from tests.factories.exchange import read, staff_path

PRIVATE = ("Brindavoine", "vit seule", "rue des Essais", "4521B", "04 65 71 20 01", "fille@example.org")


@scenes.scene
def place() -> Territory:
    return factory.place()


@pytest.fixture
def staff(place: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(place))
    return client


def record_path(offer: Offer) -> str:
    return f"/neighbours/{offer.contribution.reference}/volunteer/"


def test_no_free_text_crosses_before_both_consents(place: Territory, staff: Client) -> None:
    need, need_secret = factory.need(place, ", ".join(PRIVATE), title="Brindavoine")
    helper, secret = factory.offer(place, text="Appelez Sami Dupont")
    read(staff, record_path(helper), do="trust", trust=Trust.REACHED)
    read(staff, f"{staff_path(need)}do/", do="propose", offer=helper.pk, summary="Deux sacs à monter")
    match = Match.objects.get()
    emails.send_due()
    page = read(Client(), f"/neighbours/offer/{secret}/match/", match=match.pk, do="yes")
    emails.send_due()
    sent = [f"{each.subject} {each.body}" for each in mail.outbox if each.to != ["odile@exemple.fr"]]
    for shown in (page, " ".join(sent), Notification.objects.get(is_for_helper=True).text):
        assert "Deux sacs à monter" in shown and not any(word in shown for word in (*PRIVATE, "Odile", "Canaris"))
    own = read(Client(), f"/neighbours/need/{need_secret}/")
    assert "coordonnées confirmées" in own and "Sami" not in own
    actions.answer_match(match=match, is_helper=False, agrees=True)
    assert "4521B" in read(Client(), f"/neighbours/offer/{secret}/")


@pytest.mark.parametrize(
    ("theme", "text", "level"),
    [
        ("enfants", "Mercredi après-midi", Trust.CHECKED),
        ("garde-enfants", "Mercredi après-midi", Trust.CHECKED),
        ("trajets", "Aller chercher mon fils à 16 h", Trust.CHECKED),
        ("droits", "Remplir un dossier", Trust.VOUCHED),
        ("manger", "Des courses avec ma carte bleue", Trust.VOUCHED),
        ("liens", "Une partie de cartes", Trust.REACHED),
        ("manger", "Du pain, ma fille habite loin", Trust.NEW),
        ("trajets", "Quelqu'un pourrait récupérer Inès, 6 ans, à la sortie du centre aéré ?", Trust.CHECKED),
        ("trajets", "Emmener Tom et Lina (CP et CE2) au judo mardi", Trust.CHECKED),
        ("trajets", "Déposer Malo, quatorze ans, au stade", Trust.CHECKED),
        ("trajets", "Aller chercher mon Kardegic et mon Lévothyrox", Trust.VOUCHED),
        ("trajets", "Ma boîte de bisoprolol", Trust.VOUCHED),
        ("trajets", "Des courses, et les ranger dans ma cuisine", Trust.REACHED),
        ("trajets", "Digicode 4471B, clé sous le pot", Trust.REACHED),
        ("trajets", "J’ai 86 ans et je ne conduis plus depuis 3 ans", Trust.NEW),
    ],
)
def test_the_theme_and_the_words_set_the_level(place: Territory, theme: str, text: str, level: Trust) -> None:
    assert find_least_trust(factory.need(place, text, theme=theme)[0]) == level


def test_a_dispatcher_cannot_match_below_the_level(place: Territory, staff: Client) -> None:
    need, _ = factory.need(place, "Garder ma fille de 4 ans", theme="enfants")
    helper, _ = factory.offer(place, themes=["enfants"])
    assert "insuffisant" in read(staff, f"{staff_path(need)}do/", do="propose", offer=helper.pk)
    assert not Match.objects.exists()


def test_a_revision_that_needs_more_trust_ends_the_match(place: Territory) -> None:
    need, secret = factory.need(place)
    helper, helper_secret = factory.offer(place)
    factory.agreed(need, helper)
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Garder Zoé", theme="enfants")
    assert Match.objects.get().standing == Standing.ENDED
    assert "Zoé" not in read(Client(), f"/neighbours/offer/{helper_secret}/")


def test_a_report_suspends_the_person_under_every_offer(place: Territory, staff: Client) -> None:
    need, secret = factory.need(place)
    helper, _ = factory.offer(place, email="sami@exemple.fr", phone="06 39 98 00 01")
    second, second_secret = factory.offer(place, phone="+33 6 39 98 00 01")
    match = factory.agreed(need, helper)
    other = factory.agreed(factory.need(place, "Du lait", email="zoe@exemple.fr", phone="")[0], second)
    read(Client(), f"/neighbours/need/{secret}/match/", match=match.pk, do="report", text="Il a crié")
    assert factory.items("match_report", unattended=True)[0].is_urgent and "Il a crié" in read(staff, staff_path(need))
    assert "Canaris" not in read(Client(), f"/neighbours/offer/{second_secret}/")
    assert "ne le faites pas entrer" in other.notifications.filter(is_for_helper=False).latest("pk").text
    third, _ = factory.offer(place, email="Sami+2@exemple.fr")
    waiting, _ = factory.need(place, "Du pain", email="leo@exemple.fr", phone="")
    assert searching.find_candidates(waiting) == []
    with pytest.raises(NotPossible, match="suspendu"):
        actions.propose_match(need=waiting, offer=third, user=None)
    assert "Traitez d’abord" in read(staff, record_path(helper), do="reinstate")
    read(staff, f"{staff_path(need)}do/", do="apart", match=match.pk)
    other.refresh_from_db()
    assert (other.standing, other.need.stage, searching.find_candidates(waiting)) == (Standing.ENDED, Stage.WAITING, [])
    read(staff, record_path(helper), do="reinstate")
    assert len(searching.find_candidates(waiting)) == 3 and searching.find_candidates(need) == []


def test_a_dismissed_report_lifts_only_its_own_suspension(place: Territory) -> None:
    helper, _ = factory.offer(place)
    match = factory.agreed(factory.need(place)[0], helper)
    for is_suspended in (False, True):
        reports.report_match(match=match, is_helper=False)
        reports.report_match(match=match, is_helper=True)
        assert Match.objects.get().reported_by_helper is False
        if is_suspended:
            volunteers.suspend(offer=helper, user=None, reason="Autre plainte")
        reports.decide_report(match=match, keeps_apart=False)
        assert (Offer.objects.get().suspended_at is not None) == is_suspended


def test_erasing_an_offer_removes_neither_report_nor_suspension(place: Territory) -> None:
    helper, secret = factory.offer(place, email="sami@exemple.fr")
    match = reports.report_match(match=factory.agreed(factory.need(place)[0], helper), is_helper=False)
    read(Client(), f"/neighbours/offer/{secret}/erase/", sure="1")
    reports.decide_report(match=match, keeps_apart=True)
    assert erasure.erase_released() == 0
    with clock.at(clock.now() + erasure.REPORT_PERIOD):
        erasure.erase_released()
    assert not Offer.objects.exists() and factory.offer(place, email="sami@exemple.fr")[0].suspended_at


def test_the_volunteer_list_is_for_dispatchers_and_logs_its_readers(place: Territory, staff: Client) -> None:
    helper, _ = factory.offer(place, email="sami@exemple.fr")
    listed = f"/t/{place.slug}/neighbours/board/volunteers/"
    assert "Indiquez le motif" in read(staff, record_path(helper), do="suspend")
    assert "Plainte" in read(staff, record_path(helper), do="suspend", reason="Plainte")
    before, page = ContactReading.objects.count(), read(staff, listed)
    assert "sami@exemple.fr" in page and "Bénévole suspendu" in page and ContactReading.objects.count() == before + 1
    staff.force_login(accounts.coordinator(contributions.commune("Oullins")))
    for path in (listed, record_path(helper), f"/t/{place.slug}/neighbours/board/callbacks/"):
        assert staff.get(path).status_code == 403


def test_no_answer_is_sensitive_until_somebody_answers(place: Territory, staff: Client) -> None:
    factory.offer(place)
    HelpRules.objects.create(territory=place).themes.add(Theme.objects.get(slug="manger"))
    need, secret = factory.need(place, "Apporter son goûter à Zoé", cares=[])
    jobs.look_after_matches()
    assert find_least_trust(need) == Trust.CHECKED and not Match.objects.exists()
    assert "question est sans réponse" in read(staff, staff_path(need))
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Du pain", theme="manger", cares="none")
    jobs.look_after_matches()
    assert Match.objects.exists()


def test_a_dispatcher_sets_the_categories_of_the_text_that_they_read(place: Territory, staff: Client) -> None:
    need, secret = factory.need(place, "Du pain, en face de l’école", cares=[])

    def review(cares: str, revision: int) -> Trust:
        read(staff, f"{staff_path(need)}do/", do="cares", cares=cares, revision=revision)
        return find_least_trust(Need.objects.get())

    first = Need.objects.get().contribution.number
    assert review("", first) == Trust.CHECKED and review("none", first) == Trust.NEW
    assert Need.objects.get().cares_reviewed_by and "fixées par un agent" in read(staff, staff_path(need))
    match = factory.agreed(need, factory.offer(place)[0])
    assert review("money", first) == Trust.VOUCHED and Match.objects.get(pk=match.pk).standing == Standing.ENDED
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Du lait", theme="manger", cares="none")
    assert review("none", first) == Trust.VOUCHED
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Et Zoé, 4 ans", theme="manger", cares="none")
    assert find_least_trust(Need.objects.get()) == Trust.CHECKED


@pytest.mark.parametrize(
    "summary",
    [
        "Pain pour ODILE",
        "Du pain, aux Canaris",
        "Livrer au 12 bis avenue Foch",
        "Pour Mme Martin",
        "Appeler le +33 4.65.71.20.01",
        "Écrire à fille@example.org",
        "Digicode 2580",
        "Taper 4471B",
        "Clé sous le pot",
    ],
)
def test_a_summary_with_private_details_is_refused_and_kept(place: Territory, staff: Client, summary: str) -> None:
    (need, _), (helper, _) = factory.need(place), factory.offer(place)
    path, data = f"{staff_path(need)}do/", {"do": "propose", "offer": helper.pk}
    response = staff.post(path, {**data, "summary": summary})
    assert response.status_code == 422 and f"{summary}</textarea>" in response.content.decode()
    assert not Notification.objects.exists()
    read(staff, path, **data, summary="Des courses à Bron, 2 sacs, le 15/01/2027 vers 10h30, au bout de la rue")
    assert Match.objects.exists()


def test_a_confirmation_that_is_still_queued_never_follows_a_warning(place: Territory) -> None:
    match = factory.agreed(factory.need(place)[0], factory.offer(place)[0])
    reports.report_note(match=match, text="Préparez votre carte bleue")
    reports.decide_report(match=match, keeps_apart=True)
    queued = set(Notification.objects.exclude(letter=None).values_list("event", "is_for_helper"))
    assert ("paused", False) in queued and not queued & {("agreed", False), ("agreed", True)}


def test_a_requester_is_emailed_once_when_the_deadline_passes_without_a_volunteer(place: Territory) -> None:
    need, _secret = factory.need(place)
    with clock.at(need.due_at + timedelta(minutes=1)):
        jobs.look_after_matches()
        jobs.look_after_matches()
    [email] = Letter.objects.filter(context__event="overdue")
    assert "échéance est passée" in email.once["words"]
