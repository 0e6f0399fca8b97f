"""Nothing is disclosed before consent, the theme sets the trust level, and a report suspends the volunteer."""

from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client

from boucle.during.mutual_aid.enums import MatchStatus, Stage, TrustLevel
from boucle.during.mutual_aid.matching import candidates
from boucle.during.mutual_aid.matching.actions import erasure, periodic, reports, workflow
from boucle.during.mutual_aid.models import HelpRules, Match, Need, Notification, Offer
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.policy.queries import get_required_trust
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import propose, read, staff_path

PRIVATE = ("Brindavoine", "vit seule", "rue des Essais", "4521B", "04 65 71 20 01", "fille@example.org")


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


@pytest.fixture
def staff(place: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(place))
    return client


def record_path(offer: Offer) -> str:
    return f"/neighbours/{offer.contribution.reference}/volunteer/"


def test_an_unverified_volunteer_is_asked_only_once_the_dispatcher_confirms_the_categories(
    place: Territory, staff: Client
) -> None:
    need, _ = mutual_aid_factories.need(place, "Surveiller Léo pendant mon rendez-vous")
    helper, _ = mutual_aid_factories.offer(place)
    assert "La demande n’implique rien de tout cela" in read(staff, staff_path(need))
    response = staff.post(f"{staff_path(need)}do/", {"do": "propose", "offer": helper.pk, "summary": "Une heure"})
    assert response.status_code == 422 and "Une heure</textarea>" in response.content.decode()
    read(staff, f"{staff_path(need)}do/", **propose(need, helper) | {"revision": 99})
    assert not Match.objects.exists()
    read(staff, f"{staff_path(need)}do/", **propose(need, helper))
    assert Match.objects.get().need.sensitivities_reviewed_by is not None


def test_a_changed_request_is_hidden_from_an_unverified_volunteer_until_it_is_reviewed(
    place: Territory, staff: Client
) -> None:
    (need, _), (helper, secret) = mutual_aid_factories.need(place), mutual_aid_factories.offer(place)
    read(staff, f"{staff_path(need)}do/", **propose(need, helper))
    for side in ("helper", "needy"):
        read(staff, f"{staff_path(need)}do/", do="yes", side=side)
    needs_actions.revise_need(
        need=need, content={"text": "Sésame : Austerlitz"}, by=Principal(author_of=need.contribution.uid)
    )
    page = read(Client(), f"/neighbours/offer/{secret}/")
    assert "N’y allez pas encore" in page and "Austerlitz" not in page
    assert "qu’une fois les catégories enregistrées" in read(staff, staff_path(need))
    read(staff, f"{staff_path(need)}do/", do="cares", cares="none", revision=2)
    assert "Austerlitz" in read(Client(), f"/neighbours/offer/{secret}/")


def test_no_free_text_crosses_before_both_consents(place: Territory, staff: Client) -> None:
    need, need_secret = mutual_aid_factories.need(place, ", ".join(PRIVATE), title="Brindavoine")
    helper, secret = mutual_aid_factories.offer(place, text="Appelez Sami Dupont")
    read(staff, record_path(helper), do="trust", trust=TrustLevel.REACHED)
    read(staff, f"{staff_path(need)}do/", **propose(need, helper), summary="Deux sacs à monter")
    match = Match.objects.get()
    messages_jobs.send_due()
    page = read(Client(), f"/neighbours/offer/{secret}/match/", match=match.pk, do="yes")
    messages_jobs.send_due()
    sent = [f"{each.subject} {each.body}" for each in mail.outbox if each.to != ["odile@exemple.fr"]]
    for shown in (page, " ".join(sent), Notification.objects.get(is_for_helper=True).text):
        assert "Deux sacs à monter" in shown and not any(word in shown for word in (*PRIVATE, "Odile", "Canaris"))
    own = read(Client(), f"/neighbours/need/{need_secret}/")
    assert "coordonnées confirmées" in own and "Sami" not in own
    workflow.answer_match(match=match, is_helper=False, agrees=True)
    assert "4521B" in read(Client(), f"/neighbours/offer/{secret}/")


@pytest.mark.parametrize(
    ("theme", "text", "level"),
    [
        ("enfants", "Mercredi après-midi", TrustLevel.CHECKED),
        ("garde-enfants", "Mercredi après-midi", TrustLevel.CHECKED),
        ("trajets", "Aller chercher mon fils à 16 h", TrustLevel.CHECKED),
        ("droits", "Remplir un dossier", TrustLevel.VOUCHED),
        ("manger", "Des courses avec ma carte bleue", TrustLevel.VOUCHED),
        ("liens", "Une partie de cartes", TrustLevel.REACHED),
        ("manger", "Du pain, ma fille habite loin", TrustLevel.NEW),
        ("trajets", "Quelqu'un pourrait récupérer Inès, 6 ans, à la sortie du centre aéré ?", TrustLevel.CHECKED),
        ("trajets", "Emmener Tom et Lina (CP et CE2) au judo mardi", TrustLevel.CHECKED),
        ("trajets", "Déposer Malo, quatorze ans, au stade", TrustLevel.CHECKED),
        ("trajets", "Aller chercher mon Kardegic et mon Lévothyrox", TrustLevel.VOUCHED),
        ("trajets", "Ma boîte de bisoprolol", TrustLevel.VOUCHED),
        ("trajets", "Des courses, et les ranger dans ma cuisine", TrustLevel.REACHED),
        ("trajets", "Digicode 4471B, clé sous le pot", TrustLevel.REACHED),
        ("trajets", "J’ai 86 ans et je ne conduis plus depuis 3 ans", TrustLevel.NEW),
    ],
)
def test_the_theme_and_the_text_set_the_trust_level(place: Territory, theme: str, text: str, level: TrustLevel) -> None:
    assert get_required_trust(mutual_aid_factories.need(place, text, theme=theme)[0]) == level


def test_a_dispatcher_cannot_match_below_the_level(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, "Garder ma fille de 4 ans", theme="enfants")
    helper, _ = mutual_aid_factories.offer(place, themes=["enfants"])
    assert "insuffisant" in read(staff, f"{staff_path(need)}do/", do="propose", offer=helper.pk)
    assert not Match.objects.exists()


def test_a_revision_that_needs_more_trust_ends_the_match(place: Territory) -> None:
    need, secret = mutual_aid_factories.need(place)
    helper, helper_secret = mutual_aid_factories.offer(place)
    mutual_aid_factories.agreed(need, helper)
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Garder Zoé", theme="enfants")
    assert Match.objects.get().status == MatchStatus.ENDED
    assert "Zoé" not in read(Client(), f"/neighbours/offer/{helper_secret}/")


def test_a_report_suspends_the_person_under_every_offer(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place)
    helper, _ = mutual_aid_factories.offer(place, email="sami@exemple.fr", phone="06 39 98 00 01")
    second, second_secret = mutual_aid_factories.offer(place, phone="+33 6 39 98 00 01")
    match = mutual_aid_factories.agreed(need, helper)
    other = mutual_aid_factories.agreed(
        mutual_aid_factories.need(place, "Du lait", email="zoe@exemple.fr", phone="")[0], second
    )
    read(Client(), f"/neighbours/need/{secret}/match/", match=match.pk, do="report", text="Il a crié")
    assert mutual_aid_factories.items("match_report", unattended=True)[0].is_urgent and "Il a crié" in read(
        staff, staff_path(need)
    )
    assert "Canaris" not in read(Client(), f"/neighbours/offer/{second_secret}/")
    assert "Ne faites pas entrer Sami" in other.notifications.filter(is_for_helper=False).latest("pk").text
    third, _ = mutual_aid_factories.offer(place, email="Sami+2@exemple.fr")
    waiting, _ = mutual_aid_factories.need(place, "Du pain", email="leo@exemple.fr", phone="")
    assert candidates.list_candidates(waiting) == []
    with pytest.raises(NotAllowedError, match="suspendu"):
        workflow.propose_match(need=waiting, offer=third, user=None)
    assert "Traitez d’abord" in read(staff, record_path(helper), do="reinstate")
    read(staff, f"{staff_path(need)}do/", do="apart", match=match.pk)
    other.refresh_from_db()
    assert (other.status, other.need.stage, candidates.list_candidates(waiting)) == (
        MatchStatus.ENDED,
        Stage.WAITING,
        [],
    )
    read(staff, record_path(helper), do="reinstate")
    assert len(candidates.list_candidates(waiting)) == 3 and candidates.list_candidates(need) == []


def test_a_dismissed_report_lifts_only_its_own_suspension(place: Territory) -> None:
    helper, _ = mutual_aid_factories.offer(place)
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], helper)
    for is_suspended in (False, True):
        reports.report_match(match=match, is_helper=False)
        reports.report_match(match=match, is_helper=True)
        assert Match.objects.get().reported_by_helper is False
        if is_suspended:
            volunteers_actions.suspend(offer=helper, user=None, reason="Autre plainte")
        reports.decide_report(match=match, keeps_apart=False)
        assert (Offer.objects.get().suspended_at is not None) == is_suspended


@pytest.mark.parametrize("is_helper", [False, True])
def test_dismissing_a_report_asks_the_volunteer_again_once_the_date_has_passed(
    place: Territory, is_helper: bool
) -> None:
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0])
    reports.report_match(match=match, is_helper=is_helper)
    with clock.freeze(match.need.due_at + timedelta(days=2)):
        reports.decide_report(match=match, keeps_apart=False)
        match.refresh_from_db()
        assert (match.status, match.helper_agrees) == (MatchStatus.ASKED, None)
        assert match.notifications.filter(is_for_helper=True).latest("pk").event == "asked"
        assert workflow.answer_match(match=match, is_helper=True, agrees=True).status == MatchStatus.AGREED


def test_erasing_an_offer_removes_neither_report_nor_suspension(place: Territory) -> None:
    helper, secret = mutual_aid_factories.offer(place, email="sami@exemple.fr")
    match = reports.report_match(
        match=mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], helper), is_helper=False
    )
    read(Client(), f"/neighbours/offer/{secret}/erase/", sure="1")
    reports.decide_report(match=match, keeps_apart=True)
    assert erasure.run_pending_erasures() == 0
    with clock.freeze(clock.now() + erasure.REPORT_PERIOD):
        erasure.run_pending_erasures()
    assert not Offer.objects.exists() and mutual_aid_factories.offer(place, email="sami@exemple.fr")[0].suspended_at


def test_the_volunteer_list_is_for_dispatchers_and_logs_its_readers(place: Territory, staff: Client) -> None:
    helper, _ = mutual_aid_factories.offer(place, email="sami@exemple.fr")
    listed = f"/t/{place.slug}/neighbours/board/volunteers/"
    assert "Indiquez le motif" in read(staff, record_path(helper), do="suspend")
    assert "Plainte" in read(staff, record_path(helper), do="suspend", reason="Plainte")
    before, page = ContactReading.objects.count(), read(staff, listed)
    assert "sami@exemple.fr" in page and "Bénévole suspendu" in page and ContactReading.objects.count() == before + 1
    staff.force_login(accounts.coordinator(contributions.commune("Oullins")))
    for path in (listed, record_path(helper), f"/t/{place.slug}/neighbours/board/callbacks/"):
        assert staff.get(path).status_code == 403


def test_no_answer_is_sensitive_until_somebody_answers(place: Territory, staff: Client) -> None:
    mutual_aid_factories.offer(place)
    HelpRules.objects.create(territory=place).themes.add(Theme.objects.get(slug="manger"))
    need, secret = mutual_aid_factories.need(place, "Apporter son goûter à Zoé", cares=[])
    periodic.process_matches()
    assert get_required_trust(need) == TrustLevel.CHECKED and not Match.objects.exists()
    assert "question est sans réponse" in read(staff, staff_path(need))
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Du pain", theme="manger", cares="none")
    assert get_required_trust(Need.objects.get()) == TrustLevel.NEW


def test_a_dispatcher_sets_the_categories_of_the_text_that_they_read(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place, "Du pain, en face de l’école", cares=[])

    def review(cares: str, revision: int) -> TrustLevel:
        read(staff, f"{staff_path(need)}do/", do="cares", cares=cares, revision=revision)
        return get_required_trust(Need.objects.get())

    first = Need.objects.get().contribution.number
    assert review("", first) == TrustLevel.CHECKED and review("none", first) == TrustLevel.NEW
    assert Need.objects.get().sensitivities_reviewed_by and "fixées par un agent" in read(
        staff, f"{staff_path(need)}?view=edit"
    )
    match = mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    assert review("money", first) == TrustLevel.VOUCHED and Match.objects.get(pk=match.pk).status == MatchStatus.ENDED
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Du lait", theme="manger", cares="none")
    assert review("none", first) == TrustLevel.VOUCHED
    read(Client(), f"/neighbours/need/{secret}/revise/", text="Et Zoé, 4 ans", theme="manger", cares="none")
    assert get_required_trust(Need.objects.get()) == TrustLevel.CHECKED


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
def test_a_summary_with_private_details_is_rejected_and_the_input_preserved(
    place: Territory, staff: Client, summary: str
) -> None:
    (need, _), (helper, _) = mutual_aid_factories.need(place), mutual_aid_factories.offer(place)
    path, data = f"{staff_path(need)}do/", propose(need, helper)
    response = staff.post(path, {**data, "summary": summary})
    assert response.status_code == 422 and f"{summary}</textarea>" in response.content.decode()
    assert not Notification.objects.exists()
    read(staff, path, **data, summary="Des courses à Bron, 2 sacs, le 15/01/2027 vers 10h30, au bout de la rue")
    assert Match.objects.exists()


def test_a_confirmation_that_is_still_queued_never_follows_a_warning(place: Territory) -> None:
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0])
    reports.report_suspicious_note(match=match, text="Préparez votre carte bleue")
    reports.decide_report(match=match, keeps_apart=True)
    queued = set(Notification.objects.exclude(email=None).values_list("event", "is_for_helper"))
    assert ("paused", False) in queued and not queued & {("agreed", False), ("agreed", True)}


def test_a_requester_is_emailed_once_when_the_deadline_passes_without_a_volunteer(place: Territory) -> None:
    need, _secret = mutual_aid_factories.need(place)
    with clock.freeze(need.due_at + timedelta(minutes=1)):
        periodic.process_matches()
        periodic.process_matches()
    [email] = OutgoingEmail.objects.filter(context__event="overdue")
    assert "échéance est passée" in email.once["words"]


def test_former_requesters_are_warned_once_when_a_volunteer_is_suspended(place: Territory) -> None:
    helper, _ = mutual_aid_factories.offer(place)
    need, _ = mutual_aid_factories.need(place, email="")
    mutual_aid_factories.agreed(need, helper)
    workflow.close_need(need, Stage.MET)
    volunteers_actions.suspend_pending_review(offer=helper)
    volunteers_actions.suspend(offer=helper, user=None, reason="Vol")
    [warning] = [item for item in mutual_aid_factories.items("callback", unattended=True) if item.is_urgent]
    assert need.contribution.reference in warning.url
    volunteers_actions.reinstate(offer=helper)
    assert not any(item.is_urgent for item in mutual_aid_factories.items("callback"))


def test_a_proposal_ends_when_the_level_it_announced_is_lowered(place: Territory) -> None:
    helper, user = mutual_aid_factories.offer(place)[0], accounts.coordinator(place)
    volunteers_actions.set_trust(offer=helper, user=user, trust=TrustLevel.REACHED)
    workflow.propose_match(need=mutual_aid_factories.need(place, email="")[0], offer=helper, user=user)
    volunteers_actions.set_trust(offer=helper, user=user, trust=TrustLevel.NEW)
    assert Match.objects.get().ended_at and mutual_aid_factories.items("callback") == []


def test_a_requester_with_a_landline_is_called_when_the_deadline_passes(place: Territory) -> None:
    need, _secret = mutual_aid_factories.need(place, email="")
    with clock.freeze(need.due_at + timedelta(days=3)):
        periodic.process_matches()
        periodic.process_matches()
        assert len(mutual_aid_factories.items("callback")) == 1
        mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
        assert not Notification.objects.filter(event="overdue", is_obsolete=False).exists()
