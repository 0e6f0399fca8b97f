"""Helpers that `test_evacuation.py` shares with other tests."""

from django.urls import reverse

from boucle.during.crisis.models import Team
from boucle.during.crisis.reports import figures
from boucle.foundation.core import clock
from tests.during.crisis.people.town import url
from tests.during.posts import post_form


def say(client, case, status, *, follow=False, **fields):
    seen = case.status_at.isoformat() if case.status_at else ""
    return post_form(client, url(case), {"status": status, "seen_at": seen, **fields}, follow=follow)


def give_streets(mayor, crew, name="Équipe 1"):
    page = reverse("crisis:door_streets", args=[crew.room.pk])
    mayor.post(page, {"name": name, "streets": ["Chemin de la Court"]})
    team = Team.objects.get(name=name)
    return reverse("crisis:doors", args=[team.pk, team.link_key])


def read_figures(crew):
    found = figures.compute_figures(crew.room, crew.mayor, clock.now(), clock.now())
    return {each.name.removeprefix("people."): each.value for each in found if each.group == "people"}
