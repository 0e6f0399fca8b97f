"""The walks through what the demo already holds."""

from django.urls import reverse

from boucle.after.lessons.models import Lesson
from boucle.before.plans.models import Plan
from boucle.demo import garon_valley, liege_basin
from boucle.demo.consultations import consent, short_rounds
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.during.crisis.models import Room
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import queries as territories_queries
from boucle.together.consultations.models import Consultation
from tests.sweeps.crawl import EVERYWHERE, Walk


def resident():
    """By the home pages, by codes, and by the private link of a contribution of each kind and state."""
    homes = [reverse("site:territory", args=[place.slug]) for place in territories_queries.list_open_territories()]
    rows = {(row.kind, row.state): row for row in Contribution.objects.filter(erased_at=None).order_by("pk")}
    private = [path for row in rows.values() if (path := lifecycle_queries.build_private_path(row))]
    codes = [reverse("consultations:take_part", args=[code]) for code in (consent.CODE, short_rounds.CODE)]
    yield Walk(None, [reverse("site:territory", args=[villeurbanne.get_town().slug]), "/", *homes], EVERYWHERE)
    yield Walk(None, [*private, *codes, reverse("site:workshop_code")])


def town_coordinator():
    town, user = villeurbanne.get_town(), villeurbanne.COORDINATOR.get_user()
    rooms = Room.objects.filter(situation__territory=town).order_by("situation__closed_at", "pk")
    running, *others = sorted(rooms, key=lambda room: room.situation.is_closed)
    urls = [reverse("crisis:board", args=[running.pk]), reverse("site:territory", args=[town.slug])]
    yield Walk(user, [*urls, reverse("moderation:queue")], EVERYWHERE)
    yield Walk(user, [reverse(name, args=[room.pk]) for room in others for name in ("crisis:board", "crisis:debrief")])
    rows = Consultation.objects.filter(contribution__territory=town).order_by("pk")
    yield Walk(user, [reverse("consultations:facilitate", args=[row.contribution.reference]) for row in rows])


def basin_coordinator():
    """The Belgian plan, with its exercises, and a lesson at each stage."""
    user = liege_basin.COORDINATOR.get_user()
    plans = [reverse("plans:plan", args=[plan.slug]) for plan in Plan.objects.filter(territory__country="BE")]
    yield Walk(
        user, [*plans, reverse("moderation:queue"), reverse("tasks:mine")], "plans lessons library dominos tasks"
    )
    lessons = {lesson.stage: lesson for lesson in Lesson.objects.order_by("pk")}.values()
    yield Walk(user, [reverse("lessons:lesson", args=[lesson.contribution.reference]) for lesson in lessons])


def group_coordinator():
    home = reverse("site:communes", args=[garon_valley.find_group().slug])
    yield Walk(garon_valley.COORDINATOR.get_user(), [home], "site crisis")


PARTS = (resident, town_coordinator, basin_coordinator, group_coordinator)
