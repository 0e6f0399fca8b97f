"""Files are counted by building, and costs are read as people write them."""

from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from boucle.after.recovery import exports
from boucle.after.recovery.actions import survey
from boucle.after.recovery.forms import HoursField, MoneyField
from boucle.after.recovery.models import VictimFile
from boucle.after.recovery.queries.files import list_at
from boucle.during.cases.models import Case
from boucle.foundation.territories.addresses import refresh
from tests.during.crisis.people import town
from tests.factories import recovery as factory
from tests.html_forms import submit


@pytest.mark.slow
def test_the_flats_of_a_house_are_one_building_and_one_door_even_after_an_upgrade(recovery):
    units = ("", " rez-de-chaussée", ", 1er étage gauche", " porte 4")
    files = VictimFile.objects.filter(
        pk__in=[factory.file(recovery, street=f"3 ch. de la Court{each}").pk for each in units]
    )
    door = recovery.visits.get(door__number=3).door
    assert list_at(recovery, door.location) == list(files)
    Case.objects.update(address_parts=None)
    refresh.read_missing()
    assert list_at(recovery, door.location) == list(files)


@pytest.mark.slow
def test_a_doubtful_address_is_questioned_and_is_no_building_until_it_is_placed(recovery, client):
    url = reverse("recovery:declare", args=[recovery.territory.slug, recovery.pk])
    answers = {"name": "Eva", "street": "3 rue de la Court", "damage": "uninhabitable", "lodging": "home"}
    question = submit(client, url, **answers)
    assert question.status_code == 422
    submit(client, question, spot="3 Chemin de la Court, 69500 Bron")
    assert VictimFile.objects.latest("pk").household.full_address == "3 Chemin de la Court (3 rue de la Court)"
    factory.file(recovery, street="3 rue de la Court")
    facts = exports._count_damage(recovery.files.all())
    assert [count for label, count in facts.items() if "âtiment" in label] == [1, 1]


@pytest.mark.slow
def test_the_survey_has_an_evacuated_house_that_the_base_lacks(crew, recovery):
    case = town.find(crew, "Aimé")
    case.address = "9 chemin de la Court, appt 2"
    case.save()
    survey.add_zones(recovery=recovery)
    assert recovery.visits.get(door__number=9).door.address == "9 Chemin de la Court"


def test_amounts_and_hours_are_read_with_their_unit():
    amounts = MoneyField(max_digits=12)
    assert list(map(amounts.clean, ["1500 euros", "12 000 € HT"])) == [1500, 12_000]
    assert list(map(HoursField(max_digits=8).clean, ["7h30", "7,5 h", "7.5"])) == [Decimal("7.5")] * 3
    with pytest.raises(ValidationError):
        amounts.clean("1 200 € TTC")
