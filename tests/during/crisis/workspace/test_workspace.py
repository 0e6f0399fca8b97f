"""Starting a crisis, its menu, its tasks and its field staff."""

import re
from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Activation
from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.models import LogEntry, Room, TeamMember
from boucle.during.crisis.workspace import menu
from boucle.foundation.core import clock
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories import actions as territories_actions
from tests import scenes
from tests.factories import accounts, contributions, plan_active, plans, rooms
from tests.roles import read_main, read_page

SECTION_TABS = "Pages de cette rubrique"


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def client_for(user):
    client = Client()
    client.force_login(user)
    return client


def start(user, territory, **data):
    url = reverse("crisis:start", args=[territory.slug])
    return client_for(user).post(url, {"nature": "real", "event": "other", "form_key": uuid4(), **data})


def read_log(room_id):
    return "\n".join(LogEntry.objects.filter(room=room_id).order_by("number").values_list("text", flat=True))


def an_hour_later():
    return clock.freeze(clock.now() + timedelta(hours=1))


def test_a_crisis_starts_without_a_plan_and_calls_the_members(crew):
    with an_hour_later():
        page = start(crew.mayor, crew.room.situation.territory, phone="04 65 71 00 00")
    assert "tel:0465710000" in Client().get("/").text
    situation = Activation.objects.get(scenario=None).situation
    assert page.url == f"/room/{situation.pk}/" and "Cellule de crise activée" in read_log(situation.pk)
    called = OutgoingEmail.objects.filter(template="plan_activated").values_list("user", flat=True)
    assert set(called) == {crew.phone.pk, crew.checker.pk, crew.press.pk}
    client = client_for(crew.phone)
    assert read_main(client.get(page.url)).get("link", "1 / 4")
    for url in (f"/room/{situation.pk}/tasks/", f"/activations/{situation.activation.pk}/board/"):
        assert client.get(url).context["roll_call"].silent == 3


def test_a_scenario_gives_its_tasks_and_each_step_is_logged(db):
    scenario = plan_active.scenario(plans.plan())
    user = plans.manager(scenario.plan)
    start(user, scenario.plan.territory, event=f"scenario-{scenario.pk}", nature="exercise")
    task = Task.objects.first()
    assert Task.objects.count() == scenario.measures.count() and task.situation.name.startswith(scenario.name)
    for verb in ("begin", "finish", "reopen"):
        client_for(user).post(f"/tasks/{task.uid}/move/", {"do": verb})
    assert read_log(task.situation_id).count(task.title) == 4


def test_a_scenario_without_measures_starts_a_real_crisis(db):
    plan = plans.plan(territories_actions.open_territory(territory=contributions.commune("Bron")))
    scenario = plan_active.scenario(plan)
    scenario.measures.clear()
    start(accounts.coordinator(plan.territory), plan.territory, event=f"scenario-{scenario.pk}")
    assert Activation.objects.get().scenario == scenario and not Task.objects.exists()


def test_the_second_person_to_start_a_crisis_is_asked_whether_it_is_the_same(crew):
    territory, key = crew.room.situation.territory, uuid4()
    asked = start(accounts.coordinator(territory), territory, name="Crue du Rhône", form_key=key)
    assert asked.status_code == 409 and "Crue du Rhône" in asked.text and f'href="/room/{crew.room.pk}/"' in asked.text
    assert Situation.objects.count() == 1
    urls = {start(crew.mayor, territory, form_key=key, distinct_from=crew.room.pk).url for _ in range(2)}
    assert len(urls) == 1 and Situation.objects.count() == 2


def test_an_exercise_never_holds_up_a_real_crisis(db):
    crew = rooms.crew(is_exercise=True)
    assert start(crew.mayor, crew.room.situation.territory).status_code == 302


@pytest.mark.parametrize("wrong", [{"nature": ""}, {"event": "scenario-999"}, {"starts_at": "2012-01-01T10:00"}])
def test_an_invalid_start_keeps_its_input(crew, wrong):
    page = start(crew.mayor, crew.room.situation.territory, name="Crue du Rhône", **wrong)
    assert (page.status_code, list(page.context["form"].errors), "Crue du Rhône" in page.text) == (422, [*wrong], True)


def test_only_a_coordinator_starts_a_crisis(crew):
    assert start(crew.checker, crew.room.situation.territory).status_code == 403


def read_menu(page):
    """Return the sidebar's current entry, and the names of the section's tabs."""
    document = read_page(page)
    [entry] = [link for link in document.get("region", "Salle de crise").all("link") if link["aria-current"]]
    return entry.text, [name for tabs in document.all("region", SECTION_TABS) for name in tabs.names("link")]


def test_the_menu_has_eight_entries_and_no_submenu(crew):
    page = read_page(client_for(crew.mayor).get(f"/room/{crew.room.pk}/alerts/"))
    first = ["À traiter", "Personnes", "Carte"]
    last = ["Équipes et moyens", "Centres d’accueil", "Informer", "Main courante"]
    assert page.get("region", "Salle de crise").names("link") == ["Vue d’ensemble", *first, *last]
    assert page.get("region", "Menu principal").names("link") == ["Synthèse", *first, "Plus"]


def test_every_declared_page_is_a_link_from_its_entry_and_keeps_it_current(crew):
    client = client_for(crew.mayor)
    entries = client.get(f"/room/{crew.room.pk}/").context["workspace"].menu
    reached = set()
    for entry in entries:
        first = client.get(entry.url)
        offered = {link["href"] for link in read_page(first).all("link")}
        workspace = first.context["workspace"]
        for url in {entry.url, *(link.url for link in (*workspace.tabs, *workspace.links))}:
            assert url in offered
            page = first if url == entry.url else client.get(url)
            assert [each.url for each in page.context["workspace"].menu if each.is_current] == [entry.url]
            reached.add(page.resolver_match.view_name)
    assert set(menu.PAGES) - reached == {"crisis:group_board"}


@pytest.mark.parametrize(
    ("path", "entry", "tabs"),
    [
        ("resources/", "Équipes et moyens", ["Équipes", "Moyens", "Prêts et voisins"]),
        ("orders/", "Informer", ["Alertes", "Arrêtés", "Points de situation", "Textes publics"]),
        ("map/order/", "Informer", []),
        ("tasks/", "À traiter", []),
        ("", "Vue d’ensemble", []),
    ],
)
def test_a_section_shows_its_tabs_on_its_tabs_only(crew, path, entry, tabs):
    assert read_menu(client_for(crew.mayor).get(f"/room/{crew.room.pk}/{path}", follow=True)) == (entry, tabs)


def test_an_observer_reaches_the_resources_without_the_teams(crew):
    client = client_for(accounts.observer(crew.room.situation.territory))
    page = read_page(client.get(f"/room/{crew.room.pk}/log/"))
    url = page.get("region", "Salle de crise").get("link", "Équipes et moyens")["href"]
    assert read_menu(client.get(url)) == ("Équipes et moyens", ["Moyens", "Prêts et voisins"])


def test_the_menu_counts_unread_signals_and_hides_what_a_member_cannot_do(crew):
    rooms.signal(crew.room, "La cave est inondée")
    page = client_for(crew.phone).get(f"/room/{crew.room.pk}/log/")
    assert "À traiter 1" in read_page(page).get("region", "Menu principal").names("link")
    assert "/close/" not in client_for(crew.phone).get(f"/room/{crew.room.pk}/").text


def test_the_overview_writes_to_the_log(crew):
    url = f"/room/{crew.room.pk}/"
    page = client_for(crew.phone).post(f"{url}log/?back=overview", {"uid": uuid4(), "text": "La Vesdre déborde"})
    assert page.url == url and "La Vesdre déborde" in read_log(crew.room.pk)


def add_task(crew, **data):
    form = {"title": "Barrer le quai", "role": "Voirie", "minutes": 15, "form_key": uuid4(), **data}
    return client_for(crew.mayor).post(f"/room/{crew.room.pk}/tasks/", form, follow=True)


def test_a_task_is_added_placed_and_logged_once(crew):
    key = uuid4()
    pages = [add_task(crew, place="45.7312, 4.9103", form_key=key) for _ in range(2)]
    assert (Task.objects.get().lat, read_log(crew.room.pk).count("Barrer le quai")) == (45.7312, 1)
    assert pages[0].context["board"].roles == ["Voirie"] and "Appelez l’équipe" in pages[0].text
    refused = add_task(crew, title="Pomper", role="")
    assert refused.status_code == 422 and 'value="Pomper"' in refused.text


def open_link(crew):
    client_for(crew.mayor).post(f"/room/{crew.room.pk}/field/", {"phone": "04 65 71 00 00"})
    return f"/join/{crew.room.pk}/{Room.objects.get(pk=crew.room.pk).join_key}/"


def join(link, client=None, **data):
    form = {"name": "Sami", "phone": "06 39 98 00 01", "role": "voirie", "form_key": uuid4(), **data}
    return (client or Client()).post(link, form, follow=True)


def test_field_staff_join_by_link_and_see_only_their_team_s_tasks(crew, monkeypatch):
    monkeypatch.setattr(sms_queries, "has_gateway", lambda: True)
    add_task(crew)
    add_task(crew, title="Ouvrir le gymnase", role="Accueil")
    link, phone = open_link(crew), Client()
    page = join(link, phone).text
    assert "Barrer le quai" in page and "gymnase" not in page and "tel:0465710000" in page
    assert "Sami" not in read_log(crew.room.pk) and "Voirie" in read_log(crew.room.pk)
    add_task(crew, title="Pomper la cave", place="3 rue Basse")
    assert "3 rue Basse" in phone.get(link, follow=True).text and TeamMember.objects.count() == 1
    task = Task.objects.get(title="Pomper la cave")
    assert "Pomper la cave" in OutgoingSms.objects.get().text
    assert "tel:0639980001" in client_for(crew.mayor).get(f"/tasks/{task.uid}/").text
    client_for(crew.mayor).post(f"/tasks/{task.uid}/move/", {"do": "drop", "reason": "Trop dangereux"})
    assert "Trop dangereux" in OutgoingSms.objects.get(status="queued").text


def test_a_disabled_link_and_a_removed_member_give_nothing(crew):
    link, url = open_link(crew), f"/room/{crew.room.pk}/field/"
    own_page = join(link).request["PATH_INFO"]
    assert client_for(crew.phone).post(url, {"close": "1"}).status_code == 403
    assert join(f"/join/{crew.room.pk}/guess/").status_code == 404
    client_for(crew.mayor).post(url, {"close": "1", "phone": "04 65 71 00 00"})
    assert (join(link).status_code, Client().get(own_page).status_code) == (404, 200)
    client_for(crew.mayor).post(url, {"remove": TeamMember.objects.get().pk})
    assert Client().get(own_page).status_code == 404


def test_a_type_button_never_ends_an_emergency(crew):
    signal = rooms.signal(crew.room, "Mon voisin se noie, il ne respire plus")
    page = client_for(crew.mayor).post(
        f"/room/{crew.room.pk}/signals/{signal.pk}/sort/", {"reading": "noise"}, follow=True
    )
    signal.refresh_from_db()
    assert signal.is_open and "C’est une urgence" in page.text


def test_a_second_crisis_has_its_own_hazard_and_shows_what_waits_in_the_first(crew):
    rooms.signal(crew.room, "Mon voisin est coincé dans sa cave")
    territory = crew.room.situation.territory
    with an_hour_later():
        room = start(crew.mayor, territory, event="accident-industriel").url
    client = client_for(crew.mayor)
    room_id = int(re.search(r"\d+", room)[0])
    assert "rattaché à une autre crise" in client.get(reverse("crisis:signals", args=[room_id])).text
    assert initial_data.build_blank_initial(Room.objects.get(pk=room_id))["event"] == "industry"


@pytest.mark.parametrize(("query", "checked"), [("", []), ("?nature=exercise", ["exercise"])])
def test_a_link_can_preselect_an_exercise(crew, query, checked):
    url = reverse("crisis:start", args=[crew.room.situation.territory.slug])
    form = client_for(accounts.coordinator(crew.room.situation.territory)).get(url + query).context["form"]
    assert [each.data["value"] for each in form["nature"] if each.data["selected"]] == checked
