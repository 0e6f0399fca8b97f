"""A team loses its network, in a real browser."""

from playwright.sync_api import expect

from boucle.during.crisis.teams.actions import tasks, teams
from boucle.foundation.tasks.actions import TaskDraft
from boucle.foundation.tasks.models import Task
from tests.during.crisis.people import town
from tests.foundation.offline.journey_helpers import restore, wait_for, wait_until_saved
from tests.site import axe


def test_marks_made_without_a_network_show_at_once_and_arrive_later(page_with_worker, proxy, transactional_db):
    crew, phone = town.build(), page_with_worker
    town.evacuate(crew)
    streets = ["Chemin de la Court", "Route de Grimaud"]
    team = teams.assign_streets(room=crew.room, user=crew.mayor, name="Équipe 1", streets=streets)
    draft = TaskDraft(title="Barrer le quai", role=team.name)
    task = tasks.add_task(room=crew.room, user=crew.mayor, draft=draft)
    link = f"/doors/{team.pk}/{team.link_key}/"
    phone.goto(link)
    axe.assert_accessible(phone)
    wait_until_saved(phone, link, f"{link}?street=Route+de+Grimaud")
    proxy.fault = "502"
    phone.get_by_role("form", name="1 Chemin de la Court").get_by_role("button", name="Parti", exact=True).click()
    phone.get_by_role("button", name="Fait").click()
    phone.get_by_role("link", name="Route de Grimaud").click()
    door = phone.get_by_role("form", name="2 Route de Grimaud", exact=True)
    door.get_by_label("Autres actions").click()
    door.get_by_role("button", name="Refuse de partir").click()
    expect(phone.get_by_role("listitem").filter(has=door).locator("small").first).to_contain_text("Refuse de partir")
    assert town.tally(crew).open_addresses == town.tally(crew).addresses
    restore(phone, proxy)
    wait_for(phone, lambda: [town.find(crew, each).status for each in ("1 Chemin", "2 Route")] == ["left", "refuses"])
    wait_for(phone, lambda: Task.objects.get(pk=task.pk).status == "done")
