"""Each layer of access refuses by itself. Through a page, the next layer would hide a missing check."""

from contextlib import nullcontext

import pytest
from django.core.exceptions import PermissionDenied
from django.urls import resolve

from boucle.during.crisis import rules as crisis_rules
from boucle.during.crisis.models import Room
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Access, Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.site.access import routes
from boucle.site.access.middleware import AccessMiddleware
from tests import scenes
from tests.factories import accounts, contributions

pytestmark = pytest.mark.essential


@scenes.scene
def town():
    return contributions.commune()


@pytest.mark.parametrize(
    ("access", "method", "is_observer", "is_refused"),
    [
        (Access.ADMINISTRATOR, "GET", False, True),
        (Access.MANAGE, "GET", True, True),
        (Access.MEMBER, "GET", True, False),
        (Access.MEMBER, "POST", True, True),
        (Access.ACCOUNT, "POST", True, False),
        (Access.OPERATE, "POST", False, False),
    ],
)
def test_a_route_is_refused_before_its_view_runs(rf, monkeypatch, access, method, is_observer, is_refused):
    monkeypatch.setattr(routes, "find_access", lambda match: access)
    request = rf.generic(method, "/")
    request.resolver_match = resolve("/")
    request.user = User(is_observer=is_observer)
    with pytest.raises(PermissionDenied) if is_refused else nullcontext():
        AccessMiddleware(None).process_view(request, None)
    assert request.is_staff_route == (access != Access.ACCOUNT)


def test_a_refusal_while_reading_a_page_stays_a_server_error(rf):
    assert AccessMiddleware(None).process_exception(rf.get("/"), NotAllowedError("Non.")) is None


@pytest.mark.parametrize(
    ("post", "right", "operates"),
    [(Post.REFERENT, Right.SEE, False), (Post.REFERENT, Right.DECIDE, True), (Post.COORDINATOR, Right.SEE, True)],
)
def test_whoever_decides_or_coordinates_also_operates(post, right, operates):
    offer = rules.ScopeOffer(None, post=post, rights=frozenset({Right.SEE, right}))
    assert offer.rights_fields()["can_operate"] is operates


@pytest.mark.parametrize("check", [crisis_rules.check_operate, crisis_rules.check_publish])
def test_an_observer_neither_operates_nor_publishes(town, check):
    with pytest.raises(PermissionDenied):
        check(Room(situation=Situation(territory=town)), accounts.observer(town))


def test_only_another_coordinator_removes_a_coordinator(town):
    mayor = accounts.coordinator(town)
    referent = accounts.referent(town)
    scope = mayor.scopes.get()
    assert rules.can_remove_scope(accounts.coordinator(town), scope)
    for user in (mayor, referent):
        assert not rules.can_remove_scope(user, scope)
        with pytest.raises(PermissionDenied):
            rules.check_remove_scope(user, scope)


def test_only_a_coordinator_of_its_group_invites_a_commune(town):
    rules.check_invite_commune(accounts.coordinator(town.parent), town)
    for user in (accounts.coordinator(town), accounts.referent(town.parent)):
        with pytest.raises(PermissionDenied):
            rules.check_invite_commune(user, town)


def test_a_commune_follows_its_groups_crisis_and_not_its_own(town):
    mayor = accounts.coordinator(town)
    found = [crisis_rules.find_following_commune(Situation(territory=each), mayor) for each in (town.parent, town)]
    assert found == [town, None]


def test_a_sign_in_link_without_a_number_names_nobody():
    assert rules.find_link_user("abc:def") is None
