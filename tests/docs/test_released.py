"""Released commands, routes, API, settings, export columns and engine calls keep working."""

import json
from pathlib import Path
from pkgutil import resolve_name

import pytest
from django.contrib.auth.models import AnonymousUser
from django.urls import resolve

from boucle.during.crisis.views import room_view
from tests.docs import surface

pytestmark = pytest.mark.essential

RELEASES = sorted((Path(__file__).parent / "released").glob("surface-*.json"))
ADDRESSES = """/t/bron/ /t/bron/list/ /t/bron/search/ /t/bron/actors/ /t/bron/library/ /t/bron/lessons/
/t/bron/consultations/ /t/bron/plans/ /t/bron/dominos/ /t/bron/situations/ /t/bron/feed.atom /f/7Q4K2ZB/ /b/7Q4K2ZB/
/a/7Q4K2ZB/ /l/7Q4K2ZB/ /s/7Q4K2ZB/ /c/7Q4K2ZB/ /statement/7Q4K2ZB/ /testimonies/7Q4K2ZB/ /contest/7Q4K2ZB/
/dominos/town/winter/ /plans/town/ /follow/secret/ /sheet/secret/ /actor/secret/ /statement/follow/secret/
/confirm/secret/ /take-part/code/ /account/invitation/secret/ /still-true/token/ /subscriptions/confirm/token/
/subscriptions/leave/token/ /testimony-became/token/ /health /metrics /api/v1/fiches /api/v1/fiches/7Q4K2ZB
/api/v1/follow /api/v1/follow/verify /api/v1/themes /api/v1/territories""".split()

# The released OpenAPI document called these optional, although the API refused requests without them (without a
# territory, once the site has several). The API itself accepts what it did.
CORRECTED = {
    "GET /api/v1/fiches requires territory",
    *(f"Proposal_{kind} requires territory" for kind in ("initiative", "sheet", "actor")),
    *(f"Proposal_{kind} requires kind" for kind in ("sheet", "actor")),
}


@pytest.mark.parametrize("release", RELEASES, ids=lambda path: path.stem)
@pytest.mark.parametrize("part", ["commands", "routes", "api", "settings", "exports", "engines"])
def test_the_released_surface_is_unchanged(release, part, db) -> None:
    released = set(json.loads(release.read_text("utf-8"))["surface"][part])
    if part == "engines":
        current = set(surface.list_engine_calls(fact for fact in released if " " not in fact))
    else:
        current = set(getattr(surface, f"list_{part}")())
    assert sorted(released - current) == []
    newly_required = [fact for fact in current - released - CORRECTED if fact.partition(" requires ")[0] in released]
    assert newly_required == []


@pytest.mark.parametrize("url", [*ADDRESSES, "/dominos/town/outline.json"])
def test_a_url_of_the_first_release_still_resolves(url: str) -> None:
    assert resolve(url).func


@pytest.mark.parametrize("name", (RELEASES[0].parent / "manual-names.txt").read_text("utf-8").split())
def test_what_a_released_manual_names_can_be_imported(name):
    assert resolve_name(name)


def test_room_view_still_protects_a_view_without_parentheses(rf):
    request = rf.get("/")
    request.user = AnonymousUser()
    assert room_view(lambda request, number: None)(request, number=1).status_code == 302
