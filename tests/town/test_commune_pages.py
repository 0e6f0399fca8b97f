"""Each commune of a group has its own pages, and they say what is true for it."""

import io
import re
from urllib.parse import urljoin, urlsplit

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from lxml import html
from PIL import Image

from boucle.before.plans.entries import presets
from boucle.before.town.enums import Content
from boucle.commons.search.indexing.actions.update import index_contributions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests.factories import contributions, initiatives, plan_entries, plans
from tests.html_forms import submit
from tests.town import staff
from tests.town.checks import read_text

pytestmark = pytest.mark.essential

LEAVE = "Quittez la zone"
STORM = {"event": "storm", "steps": "Restez chez vous."}
COMMUNE_URL = re.compile(r"/t/([\w-]+)/")


@pytest.fixture
def flooded(town):
    """Lecques and Salinelles each order their residents to leave. Villevieille is dry."""
    for commune in town.communes[:2]:
        staff.set_up_flood(town, commune)
        staff.send_alert(town, commune, event="flood", ready=["leave"])
    return town


def read(town, path: str) -> str:
    page = town.front.open().get(path)
    assert page.status_code == 200
    return page.text


def publish_listing(commune: Territory):
    where = {"territory": commune.code, "lat": commune.lat, "lon": commune.lon}
    return initiatives.published(commune, title=f"Soupe de {commune}", **where)


def read_home(town, slug: str) -> str:
    return read_text(town.front.open().get(f"/t/{slug}/")).replace("\xa0", " ")


def test_a_dry_village_shows_no_order_and_names_its_neighbours_crises_as_theirs(flooded):
    for path in ("", "alerts/", "alerts.atom", "embed/alerts/", "list/", "report/"):
        page = read(flooded, f"/t/villevieille/{path}")
        assert LEAVE not in page and "Inondation\xa0:" not in page, path
    home = read_home(flooded, "villevieille")
    assert home.startswith("Villevieille : les risques")
    assert re.search("Dans les communes voisines.*Inondation, Salinelles.*Inondation, Lecques", home)


def test_a_flooded_village_leads_with_its_own_alert_only(flooded):
    for path in ("", "alerts/", "alerts.atom", "embed/alerts/"):
        page = read(flooded, f"/t/lecques/{path}")
        assert "Inondation\xa0: Lecques" in page and "Inondation\xa0: Salinelles" not in page, path
    group = read(flooded, f"/t/{flooded.group.slug}/")
    assert {"/t/lecques/evacuation/", "/t/salinelles/evacuation/"} <= set(html.fromstring(group).xpath("//a/@href"))


def test_a_group_s_crisis_that_spares_a_commune_is_shown_there_as_its_neighbours(town):
    staff.start_crisis(town, town.group, communes=[town.communes[0].pk])
    assert read_home(town, "lecques").startswith("Crise en cours : Lecques")
    assert re.match("Villevieille : les risques.*Dans les communes voisines", read_home(town, "villevieille"))


def test_every_link_and_form_of_a_commune_s_pages_keeps_the_commune(flooded):
    visitor = flooded.front.open()
    publish_listing(flooded.communes[1])
    waiting, seen, strays = ["/t/lecques/"], set(), set()
    while waiting:
        page = visitor.get(path := waiting.pop())
        assert page.status_code == 200, path
        if not page["Content-Type"].startswith("text/html"):
            continue
        tree = html.fromstring(page.text)
        assert tree.xpath("normalize-space(//a[@class='brand'])") in ("Lecques Boucle", ""), path
        # The legal notice names the group, and so do the neighbours' crises and the choice of another commune.
        for target in tree.xpath("//a[not(ancestor::*[@id='neighbours'])]/@href | //form/@action"):
            url = urlsplit(urljoin(path, target))
            slug = COMMUNE_URL.match(url.path)
            if slug and slug[1] != "lecques" and url.query != "commune=" and not path.startswith("/about/"):
                strays.add(f"{path} → {target}")
            elif (slug and slug[1] == "lecques") or url.query == "commune=lecques":
                waiting += [] if url.path in seen else [url.path if slug else target]
                seen.add(url.path)
    assert not strays, "\n".join(sorted(strays))
    assert {"/t/lecques/plans/", "/t/lecques/report/", "/t/lecques/library/", "/rights/"} <= seen


def test_a_commune_s_list_has_its_group_s_listings_nearest_first_and_follows_their_changes(town):
    lecques, _salinelles, villevieille = town.communes
    read(town, "/t/lecques/list/")
    for commune in (lecques, villevieille):
        publish_listing(commune)
        assert f"Soupe de {commune}" in read(town, "/t/lecques/list/")
    for slug, order in (
        ("lecques", "Lecques.*Soupe de Villevieille"),
        ("villevieille", "Villevieille.*Soupe de Lecques"),
    ):
        assert re.search(f"Soupe de {order}", read_text(town.front.open().get(f"/t/{slug}/list/")))


def test_a_secretary_sets_the_logo_of_their_own_commune_only(town):
    lecques, salinelles, _villevieille = town.communes
    image = io.BytesIO()
    Image.new("RGB", (40, 40), "blue").save(image, "PNG")
    secretary = town.secretaries[lecques]
    read(town, "/t/lecques/")
    submit(secretary, secretary.get("/t/lecques/logo/"), logo=SimpleUploadedFile("logo.png", image.getvalue()))
    [source] = html.fromstring(read(town, "/t/lecques/")).xpath("//a[@class='brand']/img/@src")
    assert town.front.open().get(source)["Content-Type"] == "image/webp"
    assert source not in read(town, "/t/salinelles/")
    assert town.secretaries[salinelles].get("/t/lecques/logo/").status_code == 403
    submit(secretary, secretary.get("/t/lecques/logo/"), "/t/lecques/logo/")
    assert source in read(town, "/t/lecques/")
    submit(secretary, secretary.get("/t/lecques/logo/"), removes_logo="on")
    assert source not in read(town, "/t/lecques/")


def test_a_commune_s_own_plan_and_alerts_come_before_those_that_its_group_shares(town):
    lecques = town.communes[0]
    shared = plans.plan(town.group, shared_with=[lecques])
    own = plans.plan(lecques)
    for plan in (shared, own):
        plan_entries.entry(plan_entries.section(Content.MESSAGES, plan), text=f"{plan.territory} : restez chez vous.")
    assert re.search(f"{own.name}.*{shared.name}", read_text(town.front.open().get("/t/lecques/plans/")))
    assert presets.list_preset_messages(lecques)[0].text.startswith("Lecques")


def test_an_all_clear_does_not_stay_under_a_new_alert(town):
    staff.start_crisis(town, town.group)
    staff.lift_alert(town, staff.send_alert(town, town.group, **STORM))
    assert "Fin de l’alerte" in read_home(town, "lecques")
    staff.send_alert(town, town.group, **STORM)
    assert "Fin de l’alerte" not in read_home(town, "lecques")


def test_an_all_clear_reaches_a_page_that_was_read_before_the_alert(town):
    read_home(town, "lecques")
    staff.start_crisis(town, town.group)
    staff.lift_alert(town, staff.send_alert(town, town.group, **STORM))
    assert "Fin de l’alerte" in read_home(town, "lecques")


@pytest.mark.parametrize(("keeper", "speaker"), [(0, 1), (2, 0)], ids=["the group's", "a neighbour's"])
def test_a_page_never_sends_people_to_the_shelter_that_it_says_is_closed(town, keeper, speaker):
    for number in (keeper, speaker):
        staff.start_crisis(town, town.places[number])
    shelter = staff.open_shelter(town, town.places[keeper], "Gymnase Nord")
    staff.send_alert(town, town.places[speaker], event="flood", steps="Rejoignez le Gymnase Nord.")
    visitor = town.front.open()
    for path in ("/t/lecques/", "/t/lecques/alerts/"):
        visitor.get(path)
    staff.close_shelter(town, shelter)
    for path in ("/t/lecques/", "/t/lecques/alerts/"):
        text = read_text(visitor.get(path))
        assert "est fermé : Gymnase Nord" in text and "ce centre est ouvert" not in text


@pytest.mark.parametrize("page", ["list", "library", "actors"])
def test_no_page_is_served_without_the_security_headers(town, page):
    for _cached in range(2):
        response = town.front.open().get(f"/t/{town.group.slug}/{page}/?q=format=json")
        assert response["Content-Type"].startswith("text/html")
        assert "default-src 'none'" in response["Content-Security-Policy"]


def test_a_change_invalidates_the_territory_those_inside_it_and_those_around_but_no_neighbour(town):
    lecques, salinelles, _villevieille = town.communes
    basin = territories_actions.save_basin(name="Vidourle", communes=[lecques, salinelles, contributions.commune()])

    def list_changed(place):
        before = dict(Territory.objects.values_list("name", "revision"))
        territories_actions.bump_revision(territory_id=place.pk)
        return {each.name for each in Territory.objects.all() if each.revision != before[each.name]}

    assert list_changed(lecques) == {"Lecques", "Vidourle", town.group.name, "France"}
    assert list_changed(town.group) >= {"Lecques", "Salinelles", "Villevieille", "Vidourle", "France"}
    assert {town.group.name, "Bron"} <= list_changed(basin) and "Villevieille" not in list_changed(basin)


def test_a_listing_in_one_commune_leaves_its_neighbour_s_revision_alone(town):
    lecques, salinelles, _villevieille = town.communes
    row = publish_listing(lecques)
    before = Territory.objects.get(pk=salinelles.pk).revision
    index_contributions(ids=[row.pk])
    assert Territory.objects.get(pk=salinelles.pk).revision == before


def test_the_group_s_pages_name_the_village_of_each_order_zone_and_shelter(town):
    lecques, salinelles, _villevieille = town.communes
    for commune in (lecques, salinelles):
        staff.set_up_flood(town, commune)
        staff.evacuate(town, commune)
    staff.open_shelter(town, salinelles, "Salle des Oliviers")
    staff.send_alert(town, lecques, event="flood", ready=["leave"], to="streets", streets="rue du Pont")
    home = read_home(town, town.group.slug)
    assert re.search("· Salinelles · .*rue du Pont.*· Lecques · .*rue du Pont.*Salle des Oliviers.*Salinelles", home)
    for path in ("alerts/", "alerts.atom", "list/"):
        assert re.search(r"rue du Pont(\s|<[^>]*>)*\(Lecques\)", read(town, f"/t/{town.group.slug}/{path}")), path


def test_the_feed_corrects_a_closed_shelter_and_a_listing_keeps_its_visitor_s_commune(town):
    lecques = town.communes[0]
    staff.set_up_flood(town, lecques)
    shelter = staff.open_shelter(town, lecques, "Foyer du Vidourle")
    staff.send_alert(town, lecques, event="flood", steps="Rejoignez le Foyer du Vidourle.")
    visitor = town.front.open()
    listing = visitor.click(visitor.get("/t/lecques/"), "Foyer du Vidourle")
    assert html.fromstring(listing.text).xpath("//a[@class='brand']/@href") == ["/t/lecques/"]
    staff.close_shelter(town, shelter)
    assert re.search("<summary>NE REJOIGNEZ PAS Foyer du Vidourle, qui a fermé", read(town, "/t/lecques/alerts.atom"))


def test_an_all_clear_does_not_tell_an_evacuated_street_to_resume(town):
    lecques = town.communes[0]
    staff.set_up_flood(town, lecques)
    alert = staff.send_alert(town, lecques, **STORM)
    staff.evacuate(town, lecques)
    assert staff.lift_alert(town, alert).texts[0]["steps"] == []
