"""A session is recorded live; its speakers are found again, and its leads are taken up."""

import uuid
from io import BytesIO

import pytest
from django.test import Client
from playwright.sync_api import expect
from pypdf import PdfReader

from boucle.after.library import jobs
from boucle.after.library.engine import report_articles, report_parser, report_people
from boucle.after.library.models import Article, Draft
from boucle.foundation.actors.actions import consent, meetings
from boucle.foundation.actors.models import Meeting
from boucle.foundation.lifecycle.models import Link, Revision
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.engine import MASK
from tests import scenes
from tests.factories import accounts, actors, library, search
from tests.journeys.links_helpers import sign_in
from tests.roles import read_main
from tests.together.directory.meeting_pages_helpers import path_in_mail, stamped

pytestmark = pytest.mark.django_db
SOMEBODY = "une personne présente"


def post(client: Client, url: str, **data: object) -> str:
    response = client.post(url, {"key": uuid.uuid4(), **data})
    assert response.status_code == 302, read_main(response).text
    return response["Location"]


def page_of(article: Article) -> str:
    return f"/b/{article.contribution.reference}/"


@scenes.scene
def draft() -> Draft:
    client, place = Client(), library.place()
    client.force_login(accounts.coordinator(place))
    for name in ("Labo", "Régie", "Mairie"):
        actors.actor(name)
    url = post(
        client, f"/t/{place.slug}/library/sessions/new/", title="Avec Luc Prévôt", day="2020-05-20", organiser="Mairie"
    )
    post(client, f"{url}speakers/", name="Awa Diallo", role="sociologue", agreed="on", profile="labo")
    post(client, f"{url}speakers/", name="Luc Prévôt", role="fontainier", profile="Régie")
    awa, luc = (each["key"] for each in Draft.objects.get().found["sessions"][0]["speakers"])
    post(client, url, variety="lead", note="Comparer trois hivers.", by=awa)
    post(client, url, variety="fieldwork", note="Les relevés de Luc Prévôt.", part="Selon M. Prévôt", by=luc)
    post(client, url, variety="reference", note="*Relire un hiver*, 2019 : https://example.org/relire")
    return Draft.objects.get()


@pytest.fixture
def url(client: Client, draft: Draft) -> str:
    client.force_login(draft.user)
    return f"/library/sessions/{draft.key}/"


def publish(client: Client, url: str) -> dict[str, Article]:
    post(client, f"{url}publish/")
    assert jobs.publish_next_queued_session() == 4
    return {each.type: each for each in Article.objects.all()}


def test_a_session_is_private_then_published_with_only_those_who_agreed(client: Client, url: str) -> None:
    assert "Comparer trois hivers" in client.get(f"{url}screen/").text
    assert f"relevés d’{SOMEBODY}" in client.get(f"{url}publish/").text
    assert not Article.objects.exists()
    found = publish(client, url)
    assert "Prévôt" not in str(list(Revision.objects.values_list("content", "contribution__source")))
    assert set(found["session"].contribution.links_out.values_list("target__title", flat=True)) == {"Labo", "Mairie"}
    profile = read_main(Client().get(page_of(found["session"]))).get("link", "Awa Diallo")["href"]
    assert page_of(found["session"]) in Client().get(profile).text
    late = client.post(url, {"key": uuid.uuid4(), "variety": "lead", "note": "Une note tardive"})
    assert late.status_code == 422 and "Une note tardive" in late.text
    columns.mask(Article.objects.all(), lambda text: text.replace("Awa Diallo", MASK))
    assert not Link.objects.filter(target__title="Labo").exists()


def test_notes_are_neither_doubled_nor_lost_and_can_be_corrected(client: Client, url: str, draft: Draft) -> None:
    key, session = uuid.uuid4(), draft.found["sessions"][0]
    for note in ("Deux clics", "Deux clics", "Après un retour"):
        post(client, url, key=key, variety="lead", note=note)
    post(client, f"{url}notes/{session['pieces'][0]['key']}/", variety="lead", note="Corrigée")
    for row in (session["pieces"][2], session["speakers"][1]):
        post(client, f"{url}remove/{row['key']}/")
    page = read_main(client.get(url))
    assert page.get("region", "Pistes").names("listitem") == ["Après un retour", "Deux clics", "Corrigée"]
    assert "Relire un hiver" not in page.text
    assert "Luc Prévôt" in page.get("region", "Intervenants").text  # or the notes would publish his name


def test_only_its_coordinators_open_or_delete_a_session(client: Client, url: str) -> None:
    stranger = Client()
    stranger.force_login(accounts.coordinator(library.place("Oullins")))
    assert {stranger.get(url + page).status_code for page in ("", "screen/", "publish/", "delete/")} == {404}
    assert "Aucune session en préparation" in client.get(post(client, f"{url}delete/")).text


def test_a_lead_is_taken_up_by_an_introduction(client: Client, url: str) -> None:
    found, secret, visitor = publish(client, url), actors.create_actor("Ville voisine")[1], Client()
    for variety in ("lead", "fieldwork"):
        contacts = read_main(visitor.get(page_of(found[variety]) + "take-up/")).all("listitem")
        assert [each.text.split()[0] for each in contacts] == ["Labo", "Mairie"]
        form = post(visitor, contacts[0].get("link", "Contacter")["href"], link=secret)
        post(visitor, form, **stamped(words="Bonjour."))
        assert found[variety].contribution.title in visitor.get(path_in_mail("meeting")).text
        meetings.accept_meeting(meeting=Meeting.objects.get(about=found[variety].pk))
    assert visitor.post(form, stamped(words="Encore.")).status_code == 422


def test_an_imported_speaker_is_found_by_name_and_linked_while_their_profile_is_public(client: Client) -> None:
    session, place = library.session().parts.order_by("position")[1], library.place()
    profile, secret = actors.create_actor("École du Pré", knows="Les affiches dans les cages d’escalier")
    search.work()
    assert "Qui prévient qui" in client.get(f"/t/{place.slug}/library/?q=Loriot").text
    lead = page_of(session.parts.get(type="lead"))
    assert "2031" in client.get(f"{lead}cite/bibtex/").text
    assert "École du Pré" in client.get(f"{lead}take-up/").text
    client.force_login(accounts.coordinator(place))
    form, link = page_of(session) + "speakers/", f"/a/{profile.contribution.reference}/"
    assert "Aucun profil publié" in client.post(form, {"speaker_0": "Inconnu"}).text
    assert link in client.get(post(client, form, speaker_0=f"https://boucle.example{link}")).text
    consent.withdraw_consent(contribution=profile.contribution, by=Principal(secret=secret))
    assert link not in client.get(page_of(session)).text + client.get(f"{lead}take-up/").text


@pytest.mark.parametrize(
    ("text", "masked"),
    [
        ("Travail sociologique de Awa Diallo", f"Travail sociologique d’{SOMEBODY}"),
        ("Awa Diallo parle. Mme Awa Diallo conclut.", "Une personne présente parle. Une personne présente conclut."),
        ("Lancé par Awa Beaulier et Marie-Awa Roche", "Lancé par Awa Beaulier et Marie-Awa Roche"),
        ("Selon Awa Dialo, et Diallo Conseil", f"Selon {SOMEBODY} Dialo, et {SOMEBODY} Conseil"),
        ("Lorsque **Diallo** aide Diallo (cf. Diallo)", f"Lorsqu’**{SOMEBODY}** aide {SOMEBODY} (cf. {SOMEBODY})"),
    ],
)
def test_a_masked_sentence_stays_readable(text: str, masked: str) -> None:
    assert report_people.mask_names(text, ["Awa Diallo"], SOMEBODY) == masked


def test_a_masked_title_ends_on_a_whole_word_and_never_on_half_a_name() -> None:
    for length in range(18, 25):
        text = library.REPORT.replace("Qui compte les bidons", "mots " * length + "Zélie Tournebride compte les bidons")
        report = report_articles.assign_keys(report_parser.parse_report(text).as_json())
        piece = (
            report_articles.build_import_plan(report, report_articles.Placeholders(SOMEBODY, "", ""))
            .sessions[0]
            .pieces[2]
        )
        assert len(piece.title) <= 120 and piece.text.startswith(piece.title.removesuffix("…") + " ")


def test_each_part_of_a_name_is_masked_but_not_in_the_name_of_somebody_who_agreed():
    text = "Selon Mahaut, non. Mme Delorme et VIDAL le regrettent, comme Helene Petit. Petit à petit, Paul Vidal cède."
    masked = report_people.mask_names(text, ["Mahaut Delorme-Vidal", "Hélène Petit"], "X", kept=["Paul Vidal"])
    assert masked == "Selon X, non. X et X le regrettent, comme X. Petit à petit, Paul Vidal cède."


def test_the_review_lists_what_the_masking_leaves(client, url):
    post(client, url, variety="lead", note="Voir avec luc, Awa Diallo et Prévost ou Mme Garnier.")
    remaining = " ".join(client.get(f"{url}publish/").context["remaining"])
    assert [each in remaining for each in ("luc", "Prévost", "Garnier", "Diallo")] == [True, True, True, False]


def test_a_reader_without_a_profile_takes_up_fieldwork_through_the_coordinator(client, url):
    fieldwork = publish(client, url)["fieldwork"]
    data = stamped(key=uuid.uuid4(), name="Lectrice", email="reader@example.org", message="Pour un mémoire.")
    for _click in range(2):
        assert Client().post(f"{page_of(fieldwork)}take-up/", data).status_code == 200
    path = fieldwork.enquiries.get().path
    assert path in client.get("/moderation/").text
    stranger = Client()
    stranger.force_login(accounts.stranger())
    assert stranger.get(path).status_code == 403
    assert client.post(path, {"answer": "email"}).status_code == 422
    post(client, path, answer="email", email="author@example.org")
    assert client.post(path, {"answer": "declined"}).status_code == 422
    author, reader = (OutgoingEmail.objects.get(contact__email=f"{it}@example.org") for it in ("author", "reader"))
    assert "reader@example.org" in author.once["text"]
    assert "author@" not in reader.once["text"]
    [page] = PdfReader(BytesIO(Client().get(reader.once["text"].split()[-1]).content)).pages
    assert "Les relevés" in page.extract_text()


@pytest.mark.slow
def test_notes_taken_without_a_network_are_sent_when_it_is_back(page, live_server, draft):
    sign_in(page, live_server, draft.user)
    page.goto(f"/library/sessions/{draft.key}/")
    page.context.set_offline(True)
    for note in ("Suivre deux Ehpad.", "Relire 2003."):
        page.get_by_label("Note", exact=True).fill(note)
        page.get_by_role("button", name="Ajouter la note").click()
        expect(page.locator("[data-queued]")).to_contain_text(note)
    page.context.set_offline(False)
    expect(page.get_by_role("link", name="Relire 2003.")).to_be_visible()
    draft.refresh_from_db()
    assert [each["note"] for each in draft.found["sessions"][0]["pieces"][3:]] == ["Suivre deux Ehpad.", "Relire 2003."]
