"""A town with two streets to evacuate, a register, a campsite, a care home and a shelter."""

from uuid import uuid4

from django.urls import reverse

from boucle.before.town.enums import Content, StakeType
from boucle.during.cases import queries
from boucle.during.cases import tally as cases_tally
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Shelter
from boucle.during.crisis.shelters.actions import register
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from tests.factories import addresses, contributions, plan_entries, plans, rooms

BRON = ("69500", "69029", "Bron")
HOUSES = (
    ("1", "", "Chemin de la Court", *BRON, 45.7300, 4.9100),
    ("3", "", "Chemin de la Court", *BRON, 45.7302, 4.9101),
    ("5", "", "Chemin de la Court", *BRON, 45.7304, 4.9102),
    ("2", "", "Route de Grimaud", *BRON, 45.7350, 4.9200),
    ("2", "", "Rue des Tilleuls", *BRON, 45.7450, 4.9300),
    ("1", "", "Place Haute", *BRON, 45.7400, 4.9050),
)
PEOPLE = (
    ListedPerson("Aimé Feraud", "1 chemin de la Court", ("0639980001",)),
    ListedPerson("Félix Daumas", "3 chemin de la Court", ()),
    ListedPerson("Odile Roux", "2 rue des Tilleuls", ("0639980003",), "sous oxygène"),
    ListedPerson("Paul Blanc", "2 rue des Tilleuls", ("0639980004",)),
)


def build(**options):
    contributions.theme("hebergement")
    crew = rooms.crew(**options)
    place = crew.room.situation.territory
    addresses.load(HOUSES)
    register_actions.import_people(territory=place, user=crew.mayor, people=PEOPLE)
    section = plan_entries.section(Content.STAKES, plans.plan(place))
    for name, address, variety, size in (
        ("Camping des Pins", "2 route de Grimaud", StakeType.CAMP, 240),
        ("Ehpad les Lauriers", "5 chemin de la Court", StakeType.CARE, 62),
    ):
        plan_entries.entry(section, name=name, address=address, variety=variety, people=size, lat=None, lon=None)
    crew.room.shelters.create(territory=place, name="Gymnase", address="1 place Haute", opened_at=clock.now())
    return crew


def evacuate(crew, *streets):
    streets = list(streets or ("chemin de la Court", "route de Grimaud"))
    draft = maps_actions.ZoneDraft(uuid4(), ZoneKind.EVACUATED, ", ".join(streets), streets=streets)
    return maps_actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=False)


def check_in(crew, name, size=1, phone=""):
    drafts = [register.HouseholdDraft(name, size, phone)]
    register.check_in(shelter=Shelter.objects.first(), user=crew.mayor, drafts=drafts, form_key=uuid4())
    return Case.objects.latest("pk")


def find(crew, text):
    cases = queries.select_cases(crew.room.situation)
    return cases.filter(name__contains=text).first() or cases.get(kind="address", address__startswith=text)


def url(case, route="party"):
    return reverse(f"crisis:{route}", args=[case.situation_id, case.pk])


def tally(crew):
    return cases_tally.count_cases(crew.room.situation)
