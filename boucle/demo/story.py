"""The parts of the demo data, in the order of seeding.

Each part calls the ordinary actions with the clock set back, in one transaction that also records it as seeded. An
interrupted run therefore resumes at the next part. Parts are short, because visitors' writes wait for them on SQLite.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial

from django.db import transaction

from boucle.demo import garon_valley, liege_basin, lockdown, villeurbanne
from boucle.demo.consultations import consent, delphi, dots, living_lab, opinions, short_rounds
from boucle.demo.seed import localize
from boucle.demo.villeurbanne import flood, listings, notebook, plan, recovery, shedding
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.models import Delivery
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Template
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data as territories_data
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.opinions import maps

SEEDED_PARTS_SETTING = "BOUCLE_DEMO_PARTS"
TEMPLATE_TEXTS = ("introduction", "instructions", "common_searches")


@dataclass(frozen=True)
class Part:
    name: str  # stored, so never renamed
    seed: Callable[[], object]


def _open_territories() -> None:
    """Open both territories at once: a site with only one shows its home page instead of the tour."""
    rhone = territories_data.list_places(countries=["FR"], departments=["69"])
    belgium = territories_data.list_places(countries=["BE"])
    territories_actions.load_territories(places=[*rhone, *belgium])
    situations_actions.load_themes()
    situations_actions.load_templates()
    _localize_templates()
    villeurbanne.open_town()
    liege_basin.open_basin()


def _localize_templates() -> None:
    """Translate the texts of the model situations that Boucle has in French only, for the English demo."""
    for template in Template.objects.all():
        texts = {name: template.content[name] for name in TEMPLATE_TEXTS if name in template.content}
        Template.objects.filter(pk=template.pk).update(content=template.content | localize(texts))


def _load_all_communes() -> None:
    territories_actions.load_territories(places=territories_data.list_places())


FIRST_PARTS = (  # what the roles and the tour need, apart from the Delphi survey
    Part("territories", _open_territories),
    Part("preparation", villeurbanne.seed_preparation),
    Part("flood", flood.seed_crisis),
    Part("open-workshop", flood.seed_open_workshop),
)
ALL_COMMUNES = Part("communes", _load_all_communes)
PARTS = (
    *FIRST_PARTS,
    Part("delphi", partial(villeurbanne.seed_consultation, delphi.seed)),
    Part("group", garon_valley.seed_preparation),
    Part("group-flood", garon_valley.seed_flood),
    Part("shedding", shedding.seed_crisis),
    Part("subscribers", partial(plan.seed_subscribers, "others")),
    Part("recovery", recovery.seed_recovery),
    Part("listings", listings.seed_permanent),
    Part("notebooks", notebook.seed_notebooks),
    Part("actors", villeurbanne.seed_actors),
    Part("workshops", villeurbanne.seed_workshops),
    Part("lockdowns", lockdown.seed_lockdowns),
    Part("tables", villeurbanne.seed_tables),
    Part("dots", partial(villeurbanne.seed_consultation, dots.seed)),
    Part("consent", partial(villeurbanne.seed_consultation, consent.seed)),
    Part("short-rounds", partial(villeurbanne.seed_consultation, short_rounds.seed)),
    Part("opinions", partial(villeurbanne.seed_consultation, opinions.seed)),
    Part("living-lab", partial(villeurbanne.seed_consultation, living_lab.seed)),
    Part("liege-plan", liege_basin.seed_plan),
    Part("liege-lessons", liege_basin.seed_lessons),
    Part("liege-library", liege_basin.seed_library),
    Part("liege-exercise", liege_basin.seed_exercise),
    ALL_COMMUNES,
)


def _list_seeded_names() -> list[str]:
    stored = StoredSetting.objects.filter(name=SEEDED_PARTS_SETTING).first()
    return stored.value.split() if stored else []


def has_other_data() -> bool:
    """Return whether the database was filled otherwise, as by an earlier release's demo. Nothing is added to it."""
    return not _list_seeded_names() and Territory.objects.open().exists()


def list_missing(parts: Iterable[Part] = PARTS) -> list[Part]:
    if has_other_data():
        return []
    seeded = _list_seeded_names()
    return [part for part in parts if part.name not in seeded]


@transaction.atomic
def seed_part(part: Part) -> None:
    seeded = _list_seeded_names()
    if part.name in seeded:
        return
    with site_language():
        part.seed()
    _make_queues_due_now()
    names = " ".join([*seeded, part.name])
    StoredSetting.objects.update_or_create(name=SEEDED_PARTS_SETTING, defaults={"value": names})


def _make_queues_due_now() -> None:
    """Work that was queued with the clock set back looks overdue, and staff pages would warn of a stalled queue."""
    now = clock.now()
    for model in (Delivery, OutgoingEmail, OutgoingSms):
        model.objects.filter(next_at__lt=now).update(next_at=now)


def run_queued_jobs() -> None:
    """Index the data and compute the opinion maps, without waiting for a worker."""
    while jobs.process_outbox():
        pass
    maps.refresh_maps(maps.list_consultations_to_refresh())
