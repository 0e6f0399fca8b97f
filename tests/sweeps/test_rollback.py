"""After a rollback, the previous release applies every ending again, but those that the upgrade guide gives up."""

import inspect
from pathlib import Path

import pytest
from django.db import transaction

from boucle.commons.search.indexing.actions import rebuild, update
from boucle.foundation.lifecycle import jobs
from boucle.foundation.personal_data import queries, registry
from boucle.foundation.personal_data.actions import endings, erasure
from boucle.foundation.personal_data.models import Ending
from tests.factories import contributions, rooms
from tests.foundation.personal_data import canary
from tests.sweeps import routes
from tests.tiers import sample

# The ledger of release 0.6: what each of its replays takes besides rows. It skips a line that holds anything else.
READ_BY_0_6 = {
    "access": "places",
    "account": "",
    "circle": "",
    "contribution": "",
    "delete": "",
    "departure": "by leaves_directory",
    "erasure": "territory rows masked",
    "group access": "access",
    "opt-out": "digest is_on import_digest",
    "panel": "is_struck",
    "scope": "rights where",
    "suppression": "digests",
    "unsubscribe": "",
    "update": "values",
}
# The keys of its roles and tables.
ERASABLE_IN_0_6 = set(Path(__file__).with_name("erasable_in_0_6.txt").read_text().splitlines())
EXCEPTIONS = {
    "a second line repeats it in the shape of 0.6": "erased erasure",
    "0.6 never recorded it, and docs/how-to/backups-and-upgrades.md says that it comes back": """
        blank mask private_plan second_factor unpublish
    """,
}


def list_arguments(replay):
    parameters = inspect.signature(replay).parameters.values()
    return {each.name for each in parameters if not any(name in str(each.annotation) for name in ("Rows", "QuerySet"))}


def is_read_by_0_6(ending):
    if ending.kind not in READ_BY_0_6:
        return False
    arguments = set(ending.content) - {"model", "digests"}
    return arguments <= set(READ_BY_0_6[ending.kind].split()) and set(ending.content.get("rows", ())) <= ERASABLE_IN_0_6


def enrol_in_two_roles(crew):
    canary.subscribe(crew.room.situation.territory, crew.mayor)
    canary.call(crew)
    return {"subscriber", "caller"}


def enrol_in_every_role(crew):
    contributions.theme("hebergement")
    contributions.theme()
    canary.live_through_a_crisis(crew)
    canary.take_part_in_town_life(crew)
    canary.join_until_further_notice(crew)
    return set(registry.ROLES) - {"stop"}  # which is never erased


def test_every_kind_of_ending_has_the_shape_that_the_previous_release_reads_or_is_named():
    known = {kind: set(arguments.split()) for kind, arguments in READ_BY_0_6.items()}
    unread = {kind for kind, replay in endings.REPLAYS.items() if list_arguments(replay) != known.get(kind)}
    assert {kind.replace(" ", "_") for kind in unread} == routes.list_named(EXCEPTIONS)


def test_the_second_line_leaves_out_every_role_and_table_that_the_previous_release_lacks():
    assert {*registry.ROLES, *registry.TABLES} - ERASABLE_IN_0_6 == erasure.UNKNOWN_TO_0_6


@pytest.mark.parametrize("enrol", sample([enrol_in_two_roles, enrol_in_every_role], [enrol_in_two_roles]))
def test_the_lines_that_the_previous_release_reads_erase_a_person(db, enrol):
    crew = rooms.crew()
    roles = enrol(crew)
    place = crew.room.situation.territory
    found = queries.find_person(place, phone=canary.PHONE)
    keys = [each.key for each in found.results]
    assert roles <= {key.partition(":")[0] for key in keys}
    with transaction.atomic():
        erasure.erase_person(territory=place, user=crew.mayor, found=found, keys=keys)
        journal = list(Ending.objects.all())
        transaction.set_rollback(True)
    assert endings.replay(filter(is_read_by_0_6, journal)).failed == []
    jobs.process_outbox()
    update.purge_unused_terms()
    rebuild.merge_fts_segments()
    assert set(canary.find_traces()) <= {"voice_call"}  # a table that 0.6 lacks
