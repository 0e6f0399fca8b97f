"""Every situation that concerns a place is on its home page, with the emergency numbers of its country."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.alerts.actions import publication
from boucle.foundation.core import countries
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.during.crisis.alerts import alerts_helpers
from tests.factories import accounts, contributions, situations
from tests.factories.lesson_pages import client_for
from tests.roles import read_main
from tests.site import places

pytestmark = pytest.mark.django_db


@pytest.fixture
def basin() -> Territory:
    communes = [contributions.commune("Bron"), contributions.commune("Oullins")]
    made = territories_actions.save_basin(name="Vallée", communes=communes)
    Territory.objects.update(is_open=False)
    return places.opened(made)


def find(slug: str) -> Territory:
    return Territory.objects.get(slug=slug)


def test_the_crisis_and_the_alert_of_a_commune_are_on_the_home_of_its_basin(basin: Territory, client: Client) -> None:
    mayor = accounts.coordinator(find("bron"))
    crisis = situations.situation(find("bron"), by=mayor, name="Crue du Thier", instructions=["Coupez le gaz."])
    alert = publication.create_alert(
        room=crisis_actions.get_or_create_room(crisis), user=mayor, draft=alerts_helpers.draft()
    )
    publication.approve_alert(alert=alert, user=mayor, override_reason="Seul")
    places.crisis(find("oullins"), "Nuit noire", Nature.EXERCISE)
    for url in ("/t/vallee/", "/t/bron/"):
        page = client.get(url).text
        assert "Crue du Thier" in page and alerts_helpers.LOUD in page and "Coupez le gaz." not in page
        assert "Nuit noire" not in page
    own, neighbours = client.get("/t/oullins/").text.split('id="neighbours"')
    assert "Crue du Thier" not in own and "Crue du Thier" in neighbours
    assert client.get("/t/oullins/alerts/").status_code == 200


def test_a_commune_s_own_crisis_leads_its_page_once(basin: Territory, client: Client) -> None:
    places.crisis(find("bron"), "Crue du Thier")
    places.crisis(basin, "Coupures")
    for slug, leading in (("bron", "Crue du Thier"), ("oullins", "Coupures"), ("vallee", "Coupures")):
        page = read_main(client.get(f"/t/{slug}/"))
        assert page.names("heading")[0] == leading and page.text.count(leading) == 1


def test_a_later_event_does_not_hide_a_real_crisis(basin: Territory, client: Client) -> None:
    crisis = places.crisis(basin, "Crue de la vallée")
    places.crisis(places.opened(find("bron")), "Fête du pont", Nature.PLANNED)
    assert queries.get_current_situation(find("bron")) == crisis
    for url in ("/t/vallee/", "/t/bron/"):
        page = client.get(url).text
        assert page.index("Crue de la vallée") < page.index("Fête du pont")


def test_the_banner_does_not_lead_to_a_closed_situation_of_the_same_name(basin: Territory, client: Client) -> None:
    situations.closed(places.opened(find("bron")), name="Crue")
    places.crisis(basin, "Crue")
    assert 'href="/t/vallee/s/crue/"' in client.get("/t/bron/").text


def test_pages_outside_a_territory_show_the_numbers_of_the_open_ones(basin: Territory, client: Client) -> None:
    places.opened(find("bron"))
    Territory.objects.update(country="BE")
    for url in ("/", "/account/login/", "/no-such-page/"):
        assert client.get(url).context["emergency"] == countries.BELGIUM.emergency
    Territory.objects.filter(slug="bron").update(country="FR")
    assert client.get("/account/login/").context["emergency"] == countries.ELSEWHERE.emergency


def test_an_alert_hides_the_standing_instructions_until_they_are_reviewed(basin: Territory, client: Client) -> None:
    mayor, order = accounts.coordinator(find("bron")), "Restez dedans."
    places.opened(find("bron"))
    crisis = situations.situation(find("bron"), by=mayor, instructions=[order], banner=order, introduction=order)
    urls = ("/t/vallee/", "/t/bron/", reverse("moderation:situation_public", args=["bron", crisis.slug]))
    page = client.get("/t/bron/").text
    assert order in page and "Consignes générales" in page and "Consignes revues" not in page
    room = crisis_actions.get_or_create_room(crisis)
    alert = publication.create_alert(room=room, user=mayor, draft=alerts_helpers.draft())
    preview = client_for(mayor).get(reverse("crisis:alert", args=[room.pk, alert.pk])).text
    assert f"<li>{order}</li>" in preview and "Revoir les consignes" in preview
    publication.approve_alert(alert=alert, user=mayor, override_reason="Seul")
    assert [url for url in urls if order in client.get(url, follow=True).text] == []
    situations_actions.update_texts(situation=crisis)
    assert all(order in client.get(url, follow=True).text for url in urls)
    assert "Consignes revues" in client.get("/t/bron/").text


def test_the_banner_names_the_crises_of_the_page_s_commune_nearest_first(basin: Territory, client: Client) -> None:
    places.crisis(find("bron"), "Crue du Thier")
    cuts = places.crisis(basin, "Coupures")
    for name, named in (("bron", ["Crue du Thier", "Coupures"]), ("oullins", ["Coupures"])):
        fiche = places.published(find(name), cuts)
        for url in (f"/f/{fiche.reference}/", f"/t/vallee/list/?ou={find(name).code}"):
            assert [each.name for each in client.get(url).context["banner_situations"]] == named
    assert "(Bron)" in client.get("/t/vallee/list/").text


def test_a_crisis_with_an_alert_leads_the_home_and_the_banner(basin: Territory, client: Client) -> None:
    mayor = accounts.coordinator(find("bron"))
    room = crisis_actions.get_or_create_room(situations.situation(find("bron"), by=mayor, name="Crue du Thier"))
    places.crisis(basin, "Coupures")
    alert = publication.create_alert(room=room, user=mayor, draft=alerts_helpers.draft())
    publication.approve_alert(alert=alert, user=mayor, override_reason="Seul")
    home = client.get("/t/vallee/")
    assert home.context["situation"].name == "Crue du Thier" and read_main(home).text.count("Crue du Thier") == 1
    page = client.get("/t/vallee/list/").text
    assert alerts_helpers.LOUD in page and "Coupures" not in page
