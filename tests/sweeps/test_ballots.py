"""However and whenever a project is added to a budget, the list of projects and the ballot agree with a ledger."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.rules import Principal
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.ideas import actions as ideas_actions
from boucle.together.consultations.opinions import actions as opinions_actions
from tests import import_pages, scenes
from tests.factories import consultations
from tests.html_forms import submit
from tests.sweeps import routes, sources
from tests.tiers import sample
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

ADDING = r"\b(create_item|add_item|Item\.objects\.\w*create)\("
EXCEPTIONS = {
    "the other ways go through it": "setup/actions.py:add_item setup/actions.py:create_item",
    "a copy has no round yet": "setup/actions.py:copy_consultation",
    "a budget does not offer it": "actions/codebook.py:create_item_from_codes consent/actions.py:save_proposal",
}
KEPT, UNTICKED, ADDED = "Bancs", "Kiosque", "Verger"


@scenes.scene
def budget():
    rule = {"ballot": "knapsack", "budget": 20000, "allocation": "greedy"}
    row = consultations.consultation(Method.BUDGET, rule=rule, ideas_until=clock.today(), is_open_to_statements=True)
    for title in (KEPT, UNTICKED):
        consultations.item(row, ItemType.OPTION, title, cost=900)
    return row


def type_one(staff, budget):
    url = consultation_url(budget, "items")
    submit(staff, url, url, text=ADDED, cost="700")


def paste_lines(staff, budget):
    submit(staff, consultation_url(budget, "items"), lines=ADDED)


def import_file(staff, budget):
    file = SimpleUploadedFile("projects.csv", f"Titre;Coût\n{ADDED};700\n".encode())
    import_pages.confirm(staff, submit(staff, consultation_url(budget, "projects_import"), file=file))


def assess_idea(staff, budget):
    idea = ideas_actions.submit_idea(consultation=budget, title=ADDED, text="Vingt arbres.", email="").contribution
    lifecycle_actions.publish(contribution=idea, by=Principal(user=budget.facilitator))
    submit(staff, consultation_url(budget, "assess", idea.pk), is_feasible="yes", cost="700", assessment="Oui.")


def publish_statement(staff, budget):
    statement = opinions_actions.submit_statement(consultation=budget, text=ADDED).contribution
    lifecycle_actions.publish(contribution=statement, by=Principal(user=budget.facilitator))
    jobs.process_outbox()


WAYS = {
    "views/items.py:_save_item": type_one,
    "setup/actions.py:import_items": paste_lines,
    "budget/actions.py:_save_project": import_file,
    "ideas/actions.py:_save_project": assess_idea,
    "opinions/actions.py:_create_statement_item": publish_statement,
}
# The ledger of a vote under way: whether a way still adds to the ballot. An idea can no longer be sent.
DURING_THE_VOTE = {type_one: False, paste_lines: False, import_file: False, publish_statement: True}


def plan(staff, budget):
    """Keep the boxes that the page ticks, but one."""
    url = consultation_url(budget, "rounds")
    page = staff.get(url)
    unticked = str(budget.items.get(text=UNTICKED).pk)
    ticked = html.fromstring(page.text).xpath("//input[@name='items'][@checked]/@value")
    submit(staff, page, url, items=[each for each in ticked if each != unticked])


def open_vote(staff, budget):
    submit(staff, consultation_url(budget, "rounds"), consultation_url(budget, "round_open", 1))
    budget.refresh_from_db()


def read_titles(budget):
    """Return the projects that the public list shows, and those on a voter's ballot."""
    _voter, code = consultations.participant(budget)
    urls = [consultation_url(budget, "projects"), reverse("consultations:ballot", args=[code])]
    texts = [html.fromstring(Client().get(url).text).xpath("string(//main)") for url in urls]
    return [{title for title in (KEPT, UNTICKED, ADDED) if title in text} for text in texts]


def test_every_way_to_add_an_item_is_swept_or_named():
    assert sources.list_functions(ADDING, "together/consultations") == {*WAYS, *routes.list_named(EXCEPTIONS)}


@pytest.mark.parametrize("add", WAYS.values())
@pytest.mark.parametrize("is_planned", sample([False, True], [True]))
def test_a_project_added_before_the_vote_is_on_the_ballot_and_an_unticked_one_is_not(budget, add, is_planned):
    staff = client_for(budget.facilitator)
    for step in (plan, add, open_vote) if is_planned else (add, plan, open_vote):
        step(staff, budget)
    assert read_titles(budget) == [{KEPT, ADDED}] * 2


@pytest.mark.parametrize(("add", "joins"), DURING_THE_VOTE.items())
def test_a_project_added_during_the_vote_is_listed_only_if_it_joins_the_ballot(budget, add, joins):
    staff = client_for(budget.facilitator)
    for step in (plan, open_vote, add):
        step(staff, budget)
    assert budget.items.filter(text=ADDED).exists()
    assert read_titles(budget) == [{KEPT, ADDED} if joins else {KEPT}] * 2
