"""A Walloon commune's plan: its five disciplines, its three sheets, its alert circuit and its approvals."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.before.plans.adoption.queries import list_record_gaps
from boucle.before.plans.models import Card, Measure, Plan
from boucle.before.town.models import Site
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests.before.plans.interview_helpers import get_verdicts
from tests.before.plans.village_helpers import get, read_pdf
from tests.before.town.conftest import ANSWERS
from tests.factories import plan_active, plan_law
from tests.html_forms import list_forms, submit

MEMBERS = {
    f"d{number}-{field}": value
    for number, name in enumerate(("Luc Feron", "Anne Dewez", "Marc Gilson"), start=1)
    for field, value in (("contact_name", name), ("contact_phone", f"+32 470 12 34 0{number}"))
}
ROLES = {"director-contact_name": "Odile Renkin", "coordinator-contact_name": "Paul Closset"}


@pytest.fixture
def town(empty_village):
    Territory.objects.filter(pk=empty_village.place.pk).update(country="BE")
    return empty_village


def adopt(town, **members):
    town.answer(ANSWERS | {"roles": ROLES | members, "contacts": {}})
    plan = Plan.objects.get()
    [form] = [
        each for each in list_forms(town.client.get(reverse("plans:adopt", args=[plan.slug]))) if "on" in each.read()
    ]
    assert submit(town.client, form).status_code == 302
    return plan


def list_gaps(plan):
    return " ".join(f"{each.title} {each.detail}" for each in list_record_gaps(plan))


def test_the_members_of_the_five_disciplines_are_printed_and_called_out(town):
    plan = adopt(town, **MEMBERS)
    cover, *pages = read_pdf(get(plan, "staff/plan.pdf"))
    committee = " ".join(pages).rpartition("Cellule de sécurité et comité de coordination")[2][:500]
    assert all(name in committee for name in ("Luc Feron", "Anne Dewez", "Marc Gilson", "Paul Closset"))
    assert "par le conseil communal" in cover and "gouverneur" in cover
    assert "Centre de crise" in " ".join(pages) and get_verdicts(plan)["contacts-information"] != "covered"
    assert "Centrale 112 ou le premier responsable" in " ".join(pages)
    called = plan_active.activation(plan.scenarios.first()).recipients.values_list("function", flat=True)
    assert {"Responsable D1", "Responsable D2", "Responsable D3"} <= set(called)
    assert get_verdicts(plan)["coordination-committee"] == "covered"
    assert "Feron" not in " ".join(read_pdf(get(plan, "staff/adopted/1.pdf")))


def test_the_mayors_sheet_starts_with_the_phase_and_the_dir_pc_ops_has_no_task_in_the_room(town):
    plan = adopt(town)
    first, second, *_others = Card.objects.get(role="Bourgmestre").steps
    assert first.startswith("Déclencher la phase communale") and "gouverneur et la centrale 112" in second
    assert "Installer le PC-Ops" in " ".join(read_pdf(get(plan, "staff/role.pdf?role=Dir-PC-Ops")))
    tasks = plan_active.tasks(plan_active.activation(plan.scenarios.first()))
    assert "Dir-PC-Ops" not in {each.role for each in tasks}


def test_the_legal_check_fails_without_a_member_and_the_psychosocial_coordinator_is_not_the_doctor(town):
    plan = adopt(town, **{name: value for name, value in MEMBERS.items() if not name.startswith("d2")})
    assert {get_verdicts(plan)[each] for each in ("coordination-committee", "contacts-strategic")} == {"partial"}
    assert "discipline 2" in list_gaps(plan) and "discipline 1" not in list_gaps(plan)
    assert "Personne n’est désigné" in " ".join(read_pdf(get(plan, "staff/plan.pdf")))


def test_a_plan_of_an_earlier_release_keeps_its_text_and_is_offered_what_it_lacks(town):
    plan = adopt(town)
    Measure.objects.filter(role="Dir-PC-Ops").delete()
    Card.objects.filter(role="Dir-PC-Ops").delete()
    Card.objects.filter(role="Bourgmestre").update(steps=["Informer le gouverneur (1 h)"])
    verdicts = get_verdicts(plan)
    assert {verdicts[code] for code in ("coordination-field", "phases-declared", "alert-procedure")} == {"partial"}
    assert "peut ajouter Dir-PC-Ops" in list_gaps(plan) and "Bourgmestre" in list_gaps(plan)
    town.answer({"roles": MEMBERS})
    verdicts = get_verdicts(plan)
    assert (verdicts["coordination-field"], verdicts["coordination-committee"]) == ("covered", "covered")
    assert Card.objects.get(role="Bourgmestre").steps == ["Informer le gouverneur (1 h)"]
    assert plan.milestones.count() == 1


def test_the_printed_plan_has_its_annexes_and_asks_for_the_tranche_of_a_load_shedding(town):
    town.answer(ANSWERS | {"risks": {"hazards": ["shedding"]}, "roles": ROLES, "contacts": {}})
    printed = " ".join(read_pdf(get(Plan.objects.get(), "staff/plan.pdf")))
    wanted = ("Liste de diffusion", "Glossaire", "Tranche du plan de délestage", "Communiqué de presse")
    assert [each for each in wanted if each not in printed] == []


def test_a_plan_without_a_fallback_location_says_so(town):
    plan = adopt(town)
    Site.objects.filter(variety="fallback").delete()
    assert "Aucun lieu de repli" in list_gaps(plan)
    assert "Non désigné" in " ".join(read_pdf(get(plan, "staff/plan.pdf")))


def test_the_governor_must_approve_a_revised_plan_again(town):
    plan = adopt(town)
    url = reverse("plans:law", args=[plan.slug])
    plan_law.fact(plan, "approved", clock.today())
    assert "à refaire" not in town.client.get(url).text
    with clock.freeze(clock.now() + timedelta(days=1)):
        plan_law.fact(plan, "revised", clock.today())
        assert "à refaire" in town.client.get(url).text
