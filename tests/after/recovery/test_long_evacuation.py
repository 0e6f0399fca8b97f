"""A follow-up while a street is still closed, and some of its people are dead or missing."""

from datetime import timedelta

from django.urls import reverse

from boucle.after.recovery import exports
from boucle.after.recovery.actions import files as actions
from boucle.after.recovery.enums import REHOUSED
from boucle.after.recovery.queries import deadlines, files
from boucle.during.cases.actions import erasure, links, reports
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Zone
from boucle.during.crisis.reports import figures
from boucle.foundation.core import clock
from tests.during.crisis.people import town
from tests.factories import recovery as factory


def record(crew, name, status, **news):
    case = town.find(crew, name)
    report = reports.Report(source=StatusSource.STAFF, status=status, seen_at=case.status_at, user=crew.mayor, **news)
    return reports.record(case=case, report=report)


def start(crew):
    return factory.start(crew.room.situation, crew.mayor)


def test_evacuees_keep_their_names_until_a_month_after_the_return(crew, mayor):
    case = record(crew, "Aimé", "left")
    assert "toujours évacué, sans dossier" in mayor.get(reverse("recovery:files", args=[start(crew).pk])).text
    with clock.freeze(clock.now() + timedelta(days=100)):
        assert case not in Case.objects.filter(erasure.match_expired_cases())
        Zone.objects.update(ended_at=clock.now() - timedelta(days=31))
        assert case in Case.objects.filter(erasure.match_expired_cases())


def test_the_missing_are_marked_and_the_dead_are_not_to_rehouse(crew, mayor):
    missing = record(crew, "Aimé", "missing", is_displaced=True)
    dead = record(crew, "Félix", "deceased", is_displaced=True)
    recovery = start(crew)
    assert "portée disparue" in mayor.get(recovery.files.get(case=missing).path).text
    assert recovery.files.get(case=dead) not in recovery.files.filter(files.match_to_rehouse())


def test_a_sheltered_camper_is_named_on_the_campsites_file(crew, mayor):
    links.link(case=town.find(crew, "Camping"), other=town.check_in(crew, "De Vries", 4))
    recovery = start(crew)
    assert files.search(recovery.files.all(), "Vries").count() == 1
    assert "De Vries (4)" in mayor.get(reverse("recovery:files", args=[recovery.pk])).text


def test_the_summary_says_when_it_may_count_a_household_twice(recovery):
    recovery.files.update(may_be_duplicate=True)
    assert "deux fois un foyer" in repr(exports.build_summary(deadlines.list_standings(recovery)[0]))


def test_a_new_lodging_shows_on_the_list_of_people(crew, recovery):
    file = recovery.files.get()
    values = {"lodging": REHOUSED[0], "lodging_place": "Home de Marche", "is_checked": True}
    actions.update_file(file=file, user=crew.mayor, seen=file.version, values=values)
    assert Case.objects.get(pk=file.case_id).place == "Home de Marche"


def test_evacuees_who_may_live_outside_the_zone_make_no_minimum(crew):
    case = record(crew, "Aimé", "left")
    assert "ou plus" in repr(figures.build_evacuated_figure(crew.room, None))
    Case.objects.filter(pk=case.pk).update(is_unlocated=True)
    assert "environ" in repr(figures.build_evacuated_figure(crew.room, None))
