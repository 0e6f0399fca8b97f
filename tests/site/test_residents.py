"""The resident's first screen, search, leaflets and "closed today"."""

from datetime import timedelta

import pytest

from boucle.commons.moderation.forms import build_initial_texts
from boucle.commons.search.fulltext import excerpts
from boucle.during.initiatives.actions import visitors
from boucle.during.initiatives.models import Initiative
from boucle.during.initiatives.views import leaflet
from boucle.during.mutual_aid.models import HelpRules
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from tests.factories import accounts, contributions, situations
from tests.html_forms import submit

pytestmark = pytest.mark.django_db


@pytest.fixture
def place():
    return territories_actions.open_territory(territory=contributions.commune("Bron"))


def publish(place, **fields):
    row = contributions.contribution(State.PUBLISHED, territory=place, **fields)
    while jobs.process_outbox():
        pass
    return row


def test_a_crisis_puts_help_and_the_town_s_number_before_the_search(client, place):
    HelpRules.objects.create(territory=place, phone="04 65 71 00 00")
    situations.situation(place)
    page = client.get("/").text.partition("<body")[2]
    links = ["/evacuation/", "?ouvert=1", "/report/", "tel:0465710000", 'role="search"']
    assert [page.index(each) for each in links] == sorted(page.index(each) for each in links)


def test_outside_a_crisis_the_home_page_prepares_and_hides_empty_themes(client, place):
    contributions.theme()
    page = client.get("/").text
    assert "kit pour trois jours" in page and "/neighbours/ask/" not in page and "?theme=" not in page


def test_a_translation_is_hidden_once_the_instructions_change_without_it(client, place):
    situation = situations.situation(place)
    client.force_login(accounts.coordinator(place))
    data = build_initial_texts(situation) | {"themes": [contributions.theme().slug], "instructions_nl": "Ga naar boven"}
    url = f"/t/{place.slug}/situations/{situation.slug}/"
    for instruction, is_shown in (("Montez à l’étage", True), ("Évacuez", False)):
        assert client.post(url, data | {"instructions": instruction}).status_code == 302
        assert ("Ga naar boven" in client.get("/").text) == is_shown
    assert "Masquée au public" in client.get(url).text
    situations_actions.update_texts(situation=situation, instructions=["Montez à l’étage"])
    assert "Ga naar boven" in client.get("/").text


def test_a_quoted_phrase_must_match_and_its_words_are_highlighted(client, place):
    publish(place, title="Citerne", text="De l’eau <b>potable</b> ? Oui : eau potable à volonté.")
    publish(place, title="Lavoir", text="Eau non potable.")
    page = client.get(f"/t/{place.slug}/search/", {"q": "« eau potable »"}).text
    assert "Citerne" in page and "Lavoir" not in page and "<mark>eau</mark> <mark>potable</mark>" in page
    assert "<b>potable" not in page


def test_an_excerpt_starts_near_the_first_match():
    pieces = excerpts.build_excerpt(f"{'mot ' * 200}Écoles fermées {'fin ' * 200}", "ecole")
    assert [text for text, is_match in pieces if is_match] == ["Écoles"] and len(
        "".join(each[0] for each in pieces)
    ) < 220


def test_the_list_and_its_leaflet_give_the_phone_number(client, place, monkeypatch):
    row = publish(place, title="Soupe #chaude", address="4 rue Haute")
    Initiative.objects.filter(pk=row.pk).update(public_phone="04 65 71 00 09", hours="Mo-Fr 09:00-12:00")
    assert "tel:0465710009" in client.get(f"/t/{place.slug}/list/").text
    url = f"/t/{place.slug}/list/leaflet.pdf"
    assert client.get(url).content.startswith(b"%PDF")
    monkeypatch.setattr(leaflet.documents_exports, "render_pdf", lambda template, content: str(content).encode())
    text = client.get(f"{url}?theme={row.theme.slug}").text
    assert all(each in text for each in ("Soupe #chaude", "4 rue Haute", "04 65 71 00 09", "Lun, Mar"))


def test_closed_today_shows_until_midnight_or_until_it_is_handled(client, place):
    row = publish(place)
    url = f"/f/{row.reference}/"
    page = client.get(f"{url}report/?closed=1")
    with clock.freeze(clock.now() + timedelta(seconds=20)):
        submit(client, page, f"{url}report/")
        assert "trouvé fermé" in client.get(url).text
        with clock.freeze(clock.now() + timedelta(days=1)):
            assert "trouvé fermé" not in client.get(url).text
        visitors.mark_report_handled(report=row.reports.get(), user=accounts.coordinator(place))
        assert "trouvé fermé" not in client.get(url).text


def test_the_help_form_opened_from_a_commune_s_page_names_that_commune(client):
    commune = contributions.commune("Bron")
    basin = territories_actions.save_basin(name="Bassin", communes=[commune, contributions.commune("Oullins")])
    territories_actions.open_territory(territory=basin)
    form = client.get(f"/t/{basin.slug}/neighbours/ask/?commune=Bron").context["form"]
    assert 'value="Bron"' in str(form["commune"])
