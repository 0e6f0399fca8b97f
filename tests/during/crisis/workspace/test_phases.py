"""A Belgian crisis's phase is declared and lifted in its room, logged, printed and shown in its reports."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.after.lessons.debrief import report
from boucle.during.crisis.models import LogEntry, Strike
from boucle.during.crisis.phases.queries import describe_phase
from boucle.during.crisis.reports.actions import drafts
from boucle.during.crisis.reports.exports import pdf
from boucle.foundation.core import clock
from boucle.foundation.tasks.actions import TaskDraft, create_task
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from tests.before.plans.village_helpers import read_pdf
from tests.factories import contributions, rooms
from tests.factories.lesson_pages import client_for
from tests.html_forms import list_forms, submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db


class Esneux:
    def __init__(self):
        place = contributions.commune()
        Territory.objects.filter(pk=place.pk).update(country="BE")
        place.refresh_from_db()
        self.crew = rooms.crew(place=place)
        self.room, self.client = self.crew.room, client_for(self.crew.mayor)
        self.url = reverse("crisis:phase", args=[self.room.pk])

    def record(self, phase, reason="L’Ourthe déborde"):
        return submit(self.client, self.url, self.url, phase=phase, reason=reason, follow=True)


@pytest.fixture
def town():
    return Esneux()


def test_each_phase_is_logged_with_its_authority_and_ends_the_one_before(town):
    board = reverse("crisis:board", args=[town.room.pk])
    assert read_main(town.client.get(board)).get("link", "Déclencher ou lever")["href"] == town.url
    for phase in ("communal", "provincial", "lifted"):
        town.record(phase)
    first, second, last = LogEntry.objects.exclude(phase="").order_by("number")
    assert [(each.text, each.sender) for each in (first, second, last)] == [
        ("Phase communale déclenchée.", "Bourgmestre"),
        ("Phase provinciale déclenchée.", "Gouverneur"),
        ("Phase levée.", "Gouverneur"),
    ]
    assert (second.settles, last.settles) == (first, second)
    assert "Phase levée depuis" in town.client.get(board).text


def test_the_form_is_printed_with_the_decision_and_says_nobody_was_told(town):
    page = town.record("communal")
    [printed] = read_pdf(town.client.get(read_main(page).get("link", "Imprimer le formulaire")["href"]))
    assert all(words in printed for words in ("Phase communale déclenchée", "L’Ourthe déborde", "À informer aussitôt"))


def test_a_form_sent_twice_is_one_decision_and_a_stale_one_is_refused(town):
    def open_form():
        return next(each for each in list_forms(town.client.get(town.url)) if "reason" in each.read())

    first, stale = open_form(), open_form()
    answers = [submit(town.client, form, phase="communal", reason="Crue") for form in (first, first, stale)]
    assert [each.status_code for each in answers] == [302, 302, 422]
    assert LogEntry.objects.exclude(phase="").count() == 1


def test_a_report_keeps_the_phase_of_its_time(town):
    town.record("communal")
    report = drafts.get_or_create_draft(room=town.room, user=town.crew.mayor)
    with clock.freeze(later := clock.now() + timedelta(minutes=5)):
        Strike.objects.create(entry=LogEntry.objects.get(phase="communal"), reason="Erreur", at=later)
        assert describe_phase(town.room) == "Aucune phase enregistrée"
        town.record("provincial")
    assert "Phase communale depuis" in pdf.build_document(report).lede


def test_a_french_crisis_has_no_phase():
    crew = rooms.crew()
    client = client_for(crew.mayor)
    assert client.get(reverse("crisis:phase", args=[crew.room.pk])).status_code == 404
    assert "Déclencher ou lever" not in client.get(reverse("crisis:board", args=[crew.room.pk])).text


def test_a_declared_phase_offers_to_tick_the_mayors_task(town):
    titles = ("Déclencher la phase communale", "Informer la centrale 112 du déclenchement de la phase")
    situation = town.room.situation
    for title in titles:
        create_task(
            territory=situation.territory, draft=TaskDraft(title, role="Bourgmestre"), by=None, situation=situation
        )
    town.record("communal")
    assert [each.title for each in Task.objects.exclude(evidence="")] == [titles[0]]


def test_the_after_action_report_lists_the_lifting_among_the_decisions(town):
    town.record("communal")
    town.record("lifted", reason="Décrue")
    [table] = report._build_decisions(town.room).blocks
    assert [row[-1] for row in table.rows] == ["L’Ourthe déborde", "Décrue"]
