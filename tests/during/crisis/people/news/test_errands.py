"""An errand is no reason to look for somebody."""

from boucle.during.cases import queries
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.people.actions import mentions
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Need
from tests.during.crisis.people.news.helpers import OUTSIDE, tell
from tests.factories import orders


def test_an_errand_in_a_lockdown_opens_no_case(crew, mayor):
    orders.give_order(mayor, crew.room, streets="Sur les Heids", kind=ZoneKind.CONFINED)
    tell(crew, "need", text="Du pain", name="Gaston", address=OUTSIDE)
    mentions.catch_up()
    workflow.close_need(Need.objects.get(), Stage.MET)
    assert not queries.search(crew.room.situation, "Gaston").exists()
