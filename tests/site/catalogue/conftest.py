"""A town in a flood, with rows in each crisis dataset and rows that must stay out of them."""

import uuid
from dataclasses import dataclass

import shapely

from boucle.before.town.enums import Content
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Shelter, Zone
from boucle.during.crisis.shelters.actions import opening, register
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import initiatives, plan_entries, plans, rooms, search

ROAD = shapely.LineString([(4.90, 45.73), (4.92, 45.73)])
FLOOD = shapely.Polygon([(4.90, 45.74), (4.90, 45.75), (4.91, 45.75), (4.91, 45.74)])  # clockwise


@dataclass
class Flood:
    town: Territory
    crew: rooms.Crew
    shelter: Shelter
    road: Zone


def add_zone(crew, kind, where, shape, *, is_public=True):
    draft = maps_actions.ZoneDraft(uuid.uuid4(), kind, where, shape=shape, is_drawn=True)
    return maps_actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=is_public)


def add_shelter(crew, name):
    draft = opening.ShelterDraft(name, "2 rue du Stade", capacity=40)
    return opening.open_shelter(room=crew.room, user=crew.mayor, draft=draft, form_key=uuid.uuid4())[0]


@scenes.scene
def flood() -> Flood:
    situations_actions.load_themes()
    crew = rooms.crew()
    town = crew.room.situation.territory
    shelter = add_shelter(crew, "Gymnase")
    household = register.HouseholdDraft("Famille Privée", 3)
    register.check_in(shelter=shelter, user=crew.mayor, drafts=[household], form_key=uuid.uuid4())
    road = add_zone(crew, ZoneKind.ROAD, "quai Est", ROAD)
    add_zone(crew, ZoneKind.FLOOD, "bas quartier", FLOOD)
    add_zone(crew, ZoneKind.EVACUATED, "non publiée", FLOOD, is_public=False)
    initiatives.several(town, 3, apart=0.01)
    initiatives.published(town, title='=Collecte; "dimanche"', starts_on="2091-03-04", ends_on="2091-03-04")
    initiatives.published(town, title="Écoute", lat=None, lon=None, address="", audiences=["elderly", "alone"])
    refuges = plan_entries.section(Content.REFUGES, plans.plan(town))
    plan_entries.entry(refuges, name="École", lat=45.73, lon=4.91)
    plan_entries.entry(refuges, name="Cave non publique", is_open=False)
    search.work()
    town.refresh_from_db()
    return Flood(town, crew, shelter, road)
