"""Helpers that `test_live_list.py` shares with other tests."""

from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson


def register(crew, *people):
    listed = [ListedPerson(*each) for each in people]
    register_actions.import_people(territory=crew.room.situation.territory, user=crew.mayor, people=listed)
