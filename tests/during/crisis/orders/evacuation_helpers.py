"""Helpers that `test_evacuation.py` shares with other tests."""

from django.urls import reverse

from boucle.during.crisis.models import Team
from boucle.during.crisis.reports import figures
from boucle.foundation.core import clock
from tests.during.crisis.people.town import url
from tests.html_forms import submit


def say(client, case, status, *, follow=False, **fields):
    """The member's page dates from when `case` was loaded."""
    stale = {"seen_at": fields.pop("seen_at", case.status_at.isoformat() if case.status_at else "")}
    if "expected" in fields:  # a site's counts have their own form, and the released one took both
        return submit(client, url(case), follow=follow, unoffered=stale | {"status": status}, **fields)
    return submit(client, url(case), status=status, follow=follow, unoffered=stale, **fields)


def give_streets(mayor, crew, name="Équipe 1"):
    page = reverse("crisis:door_streets", args=[crew.room.pk])
    mayor.post(page, {"name": name, "streets": ["Chemin de la Court"]})
    team = Team.objects.get(name=name)
    return reverse("crisis:doors", args=[team.pk, team.link_key])


def read_figures(crew):
    found = figures.compute_figures(crew.room, crew.mayor, clock.now(), clock.now())
    return {each.name.removeprefix("people."): each.value for each in found if each.group == "people"}
