"""A lesson changes what people do: its proposal becomes a task of the next crisis."""

from functools import partial

import pytest
from django.test import Client
from django.urls import reverse

from boucle.after.lessons.debrief import report
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Change
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Card, Measure, Note
from boucle.before.plans.printing import content, packs
from boucle.before.plans.sections import actions as sections_actions
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from tests import scenes
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import accounts, contributions, lessons, plan_pages
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
CAMPING = "Prévenir le camping"


@scenes.scene
def plan():
    return draft_plan("FR")


def start(plan, hazard="flood"):
    return start_scenario(
        scenario=plan.scenarios.get(hazard=hazard),
        user=plan.created_by,
        nature=Nature.EXERCISE,
        name=f"Exercice {hazard}",
        end_review_on=clock.today(),
    )


def create_lesson(plan, user=None, **fields):
    lesson = lessons.lesson(Stage.ANALYSED, plan.territory, user=user or plan.created_by, **fields)
    return f"/l/{lesson.contribution.reference}/"


def open_form(user, url):
    """Return a function that sends the form as it was prefilled."""
    client = plan_pages.client_for(user)
    return partial(submit, client, client.get(url), follow=True)


def open_task(plan, task="new", user=None):
    return open_form(user or plan.created_by, f"{create_lesson(plan, user)}plan/?task={task}&plan={plan.slug}")


def get_ids(plan, *hazards):
    return list(plan.scenarios.filter(hazard__in=hazards).values_list("pk", flat=True))


def test_a_lesson_becomes_a_task_of_the_next_crisis_and_of_its_roles_pack(plan):
    first = start(plan).situation
    url = create_lesson(plan, event=first)
    send = open_form(plan.created_by, f"{url}plan/")
    for _twice in range(2):
        page = send(title=CAMPING, role="information", delay="30", accept="1")
    assert CAMPING in read_main(page).text and "30" in read_main(page).text
    assert Change.objects.get().lesson.stage == Stage.DONE
    assert plan.milestones.filter(type=MilestoneType.DEBRIEFED).count() == 1
    assert not first.tasks.filter(title=CAMPING).exists()

    following = start(plan)
    task = following.situation.tasks.get(title=CAMPING)
    assert (task.role, (task.due_at - following.started_at).seconds) == ("Information", 30 * 60)
    assert not start(plan, "heat").situation.tasks.filter(title=CAMPING).exists()
    pack = packs.build_pack(content.load_plan_content(plan, is_staff=True), "Information")
    assert [each.numbered.section.hazard for each in pack.tasks if each.measure.title == CAMPING] == ["flood"]
    assert CAMPING in repr(report.build_report(crisis_actions.get_or_create_room(first)))


def test_the_public_learns_that_a_task_was_added_but_not_which(plan):
    url = create_lesson(plan)
    sections_actions.open_plan_with_sections(
        plan=plan, user=plan.created_by, sections=[each for each in plan.sections.all() if not each.has_blanks]
    )
    send = open_form(plan.created_by, f"{url}plan/?task=new&plan={plan.slug}")
    send(title=CAMPING, role="Maire", scenarios=get_ids(plan, "flood"), accept="1")
    page = Client().get(url).text
    assert "ajoutée pour les prochaines crises" in page and CAMPING not in page
    assert Client().get(reverse("plans:note", args=[Note.objects.get().contribution.reference])).status_code == 404


def test_a_proposal_waits_for_a_coordinator_who_may_amend_it(plan):
    send = open_task(plan)
    send("Soumettre", title=CAMPING, role="Maire", scenarios=get_ids(plan, "flood", "storm"))
    assert not Measure.objects.filter(title=CAMPING).exists()
    url = reverse("plans:accept_note", args=[Note.objects.get().contribution.reference])
    assert plan_pages.client_for(accounts.referent(plan.territory)).post(url).status_code == 403
    assert CAMPING in open_form(plan.created_by, url)(delay="standing").text
    measure = Measure.objects.get(title=CAMPING)
    assert (measure.is_standing, measure.section.content, measure.scenarios.count()) == (True, "cards", 2)


def test_a_changed_step_is_rewritten_on_its_card(plan):
    step = Measure.objects.get(title__startswith="Rappeler les agents")
    page = open_task(plan, step.pk)(title="Rappeler l’astreinte", delay="15", accept="1")
    assert "Remplace" in page.text and step.title in page.text
    assert Card.objects.get(role="Logistique").steps[0] == "Rappeler l’astreinte (15 min)"
    assert Measure.objects.get(title="Rappeler l’astreinte").scenarios.count() == plan.scenarios.count()


def test_a_step_given_to_another_role_leaves_its_card(plan):
    step = Measure.objects.get(title__startswith="Rappeler les agents")
    open_task(plan, step.pk)(role="Maire", accept="1")
    assert len(Card.objects.get(role="Logistique").steps) == 2
    assert [task.role for task in start(plan).situation.tasks.filter(title=step.title)] == ["Maire"]


def test_a_task_changed_meanwhile_is_shown_before_it_is_replaced(plan):
    measure = Measure.objects.get(title="Alerter les habitants des secteurs inondables")
    send = open_task(plan, measure.pk)
    sections_actions.update_measure(measure=measure, user=plan.created_by, title="Faire sonner la sirène")
    page = send(delay="0", accept="1")
    assert page.status_code == 409 and "Faire sonner la sirène" in page.text
    assert not Note.objects.exists()
    assert submit(page.client, page, accept="1", follow=True).status_code == 200
    assert Measure.objects.get(pk=measure.pk).minutes == 0


def test_a_task_needs_a_role_a_scenario_of_the_plan_and_a_change(plan):
    url = f"{create_lesson(plan, None)}plan/?task=new&plan={plan.slug}"
    client, wrong = plan_pages.client_for(plan.created_by), {"scenarios": [0], "delay": "-5"}
    page = submit(client, url, title=CAMPING, accept="1", unoffered=wrong)
    assert set(page.context["form"].errors) == {"role", "delay", "scenarios"}
    assert "inchangée" in open_task(plan, Measure.objects.first().pk)(accept="1").text
    assert not Note.objects.exists()


def test_only_the_plans_staff_see_its_tasks(plan):
    other = lessons.lesson(Stage.ANALYSED, contributions.commune("Oullins"))
    url = f"/l/{other.contribution.reference}/plan/?task=&plan={plan.slug}"
    assert plan_pages.client_for(lessons.manager(other)).get(url).status_code == 404


def test_a_lesson_adds_a_place_and_is_closed_only_by_a_real_change(plan):
    client, stakes = plan_pages.client_for(plan.created_by), plan.sections.get(content="stakes")
    url = f"{create_lesson(plan)}plan/?record"
    choice = {"section": stakes.pk, "form_key": client.get(url).context["form_key"]}
    open_form(plan.created_by, client.post(url, choice).url)(name="Camping du Lac", variety="camp")
    camp = stakes.stakes.get(name="Camping du Lac")
    assert (Change.objects.get().target, Note.objects.get().contribution.is_public) == ("record", False)

    choice |= {"record": camp.pk, "form_key": client.get(url).context["form_key"]}
    send = open_form(plan.created_by, client.post(url, choice).url)
    send()
    assert Change.objects.count() == 1
    send(people="120")
    camp.refresh_from_db()
    assert (camp.people, Change.objects.count()) == (120, 2)
