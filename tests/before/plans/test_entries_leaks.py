"""Marker strings in every private entry, contact, staff text and draft.

`tests/site/test_planted_secrets.py` checks that no route leaks them; this module checks that they are present.
"""

from django.test import Client

from boucle.before.plans.models import Plan, Section
from boucle.foundation.territories import actions as territories_actions
from tests import scenes
from tests.before.plans.entries_leaks_helpers import SECRET, create_marked_sections
from tests.factories import contributions, plans


@scenes.scene
def plan() -> Plan:
    place = territories_actions.open_territory(territory=contributions.commune("Bron"))
    return plans.plan(place)


def test_the_crisis_staff_sees_the_private_markers(plan: Plan) -> None:
    sections = create_marked_sections(plan)
    client = Client()
    client.force_login(plans.manager(plan))
    pages = {section.content: entries_page(client, section) for section in sections}
    assert [content for content, page in pages.items() if SECRET not in page] == []


def entries_page(client: Client, section: Section) -> str:
    return client.get(f"/s/{section.contribution.reference}/entries/").content.decode()
