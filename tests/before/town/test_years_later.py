"""A village's plan stays true through elections and yearly checks."""

from datetime import timedelta

import pytest

from boucle.before.plans.adoption.actions import adopt_plan
from boucle.before.plans.printing import blank_forms
from boucle.before.plans.printing.content import load_plan_content
from boucle.before.plans.queries import build_section_url
from boucle.before.town.checks import queries
from boucle.before.town.models import Role
from boucle.foundation.core import clock
from tests.html_forms import get_type, list_forms, submit


def name_mayor(village, **typed):
    url = village.url("holder", village.role("Maire").contact.holder.pk)
    assert village.submit(url, email="", name_change="successor", **typed).status_code == 302


def confirm_every_list(village):
    village.client.force_login(village.user)
    [form] = [form for form in list_forms(village.client.get(village.url("check"))) if "confirm" in form.get_action()]
    ticked = {box.name: True for box in form.fields if get_type(box) == "checkbox"}
    assert len(ticked) > 1
    submit(village.client, form, **ticked)


def test_a_second_role_typed_without_accents_has_the_members_number(empty_village):
    village = empty_village
    village.user.name, village.user.phone = "Maïté Casabonne", "+33639981001"
    village.user.save()
    village.submit(village.step("risks"), hazards=["flood"])
    names = {"director": "Jean Lonné", "coordinator": "Maïté Casabonne", "secretary": "maite casabonne"}
    village.submit(village.step("roles"), **{f"{key}-contact_name": name for key, name in names.items()})
    assert village.role("Secrétariat").contact == village.role("Responsable").contact
    assert village.role("Secrétariat").contact.phone


@pytest.mark.parametrize("phone", ["", "0639980002"])
def test_a_known_successor_keeps_their_one_contact_and_is_confirmed(village, phone):
    name_mayor(village, name="ines morel", phone=phone)
    assert village.role("Maire").contact == village.role("Secrétariat").contact
    assert village.role("Maire").checked_on == clock.today()


def test_a_deputy_who_becomes_mayor_is_not_their_own_stand_in(village):
    Role.objects.update(stands_in_for=None)
    Role.objects.filter(pk=village.role("Information").pk).update(stands_in_for=village.role("Maire"), rank=None)
    url = build_section_url(village.plan.sections.get(content="directory").contribution.reference)
    assert "Si personne ne répond" in village.client.get(url).text
    name_mayor(village, name="Inès Morel", phone="")
    assert "Si personne ne répond" not in village.client.get(url).text


def test_one_button_confirms_every_list_and_the_printed_updates_do_not_change(village):
    adopt_plan(plan=village.plan, user=village.user, on=clock.today(), publishes_leaflet=False)
    with clock.freeze(clock.now() + timedelta(days=400)):
        confirm_every_list(village)
        assert [name for name, count in queries.count_pending(village.place).items() if count] == [queries.PEOPLE]
        [table] = next(blank_forms.list_parts(load_plan_content(village.plan, is_staff=True))).blocks
    assert len([what for _day, what in table.rows if what]) == 1
