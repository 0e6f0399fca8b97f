"""Follow the shelters that an evacuated zone takes in or releases: their occupants, public pages and alerts."""

from collections.abc import Iterator
from contextlib import contextmanager

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import named_shelters
from boucle.during.crisis.alerts.actions import outdated
from boucle.during.crisis.models import Room, Shelter
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.shelters.actions import publication


@contextmanager
def follow_shelters(room: Room) -> Iterator[None]:
    """Wrap a change that may put the room's shelters under an order to leave, or lift it."""
    shelters = shelters_queries.with_evacuation(shelters_queries.select_exposed(room))
    before = {each.pk: each.is_evacuated for each in shelters}
    yield
    after = list(shelters.all()) if before else []
    for shelter in (each for each in after if each.is_evacuated != before.get(each.pk)):
        present = Case.objects.filter(stays__shelter=shelter, stays__left_at=None, situation__closed_at=None)
        status.refresh(present.values_list("pk", flat=True))
        if shelter.is_evacuated:
            _ask_unregistered(room, shelter, after)
        publication.sync_fiche(shelter)
        outdated.review_after_shelter_change(shelter)


def _ask_unregistered(room: Room, shelter: Shelter, shelters: list[Shelter]) -> None:
    """Ask again for news of those who were said to have gone there, but are not in its register."""
    lists = [room.situation, *queries.select_overlapping(room.situation)]
    gone = Case.objects.filter(queries.IS_NAMED, situation__in=lists, status__in=engine.OUT, merged_into=None)
    gone = gone.exclude(source=StatusSource.SHELTER)
    places = set(gone.values_list("place", flat=True))
    there = [each for each in places if shelter in named_shelters.search(named_shelters.normalize(each), shelters)]
    status.ask_again(cases=gone.filter(place__in=there), source=StatusSource.ROUND)
