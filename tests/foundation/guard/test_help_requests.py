"""No guard blocks a request for help, or the people who share an address."""

from datetime import timedelta
from uuid import UUID

import pytest
from django.http import HttpRequest, JsonResponse
from django.test import Client
from django.urls import path

from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.views.current_user import declare
from boucle.foundation.core import clock, form_pages
from boucle.foundation.guard import actions, rules, views
from boucle.foundation.guard.forms import GuardedForm, HelpRequestForm
from tests.factories import accounts
from tests.factories.initiatives import stamp

pytestmark = pytest.mark.essential


@views.accepts_help_requests
def ask(request: HttpRequest) -> JsonResponse:
    form = HelpRequestForm(request.POST, visitor=rules.get_visitor(request))
    return JsonResponse({"valid": form.is_valid(), "review": form.needs_review, "user": request.user.pk})


urlpatterns = [path("ask/", declare(Access.PUBLIC, ask))]


@pytest.mark.parametrize("seconds", [0, 3 * 24 * 3600])
def test_a_request_for_help_is_never_too_fast_or_too_old(seconds: int) -> None:
    form = HelpRequestForm({"stamp": stamp(seconds)}, visitor=rules.Visitor("", 0))
    assert (form.is_valid(), form.needs_review) == (True, False)


@pytest.mark.parametrize(
    ("data", "sent"),
    [
        ({}, rules.PROOF_THRESHOLD),
        ({}, rules.BLOCK_THRESHOLD),
        ({"website": "x"}, 0),
        ({"stamp": "\x00"}, 0),
    ],
)
def test_what_looks_like_spam_is_accepted_for_review_without_a_proof(data: dict[str, str], sent: int) -> None:
    form = HelpRequestForm({"stamp": stamp(10), **data}, visitor=rules.Visitor("", sent))
    assert (form.is_valid(), form.needs_review, form.requires_proof) == (True, True, False)
    assert form.cleaned_data["key"]


def test_the_hard_limit_gives_the_emergency_number() -> None:
    form = HelpRequestForm({}, visitor=rules.Visitor("", rules.MAX_HELP_REQUESTS))
    assert ("112" in form.non_field_errors()[0], form_pages.get_form_status(form)) == (True, 429)


@pytest.mark.urls(__name__)
def test_a_request_that_fails_the_csrf_check_is_accepted_but_anonymous(db: None) -> None:
    client, user, data = Client(enforce_csrf_checks=True), accounts.stranger(), {"stamp": stamp(10)}
    client.force_login(user)
    assert client.post("/ask/", data).json() == {"valid": True, "review": True, "user": None}
    client.cookies["csrftoken"] = data["csrfmiddlewaretoken"] = "a" * 32
    assert client.post("/ask/", data).json() == {"valid": True, "review": False, "user": user.pk}


def test_other_forms_still_need_the_csrf_check() -> None:
    assert not GuardedForm({"stamp": stamp(10)}, visitor=rules.Visitor("", 0, failed_csrf=True)).is_valid()


def test_attempts_do_not_prolong_the_hour(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    start, counts = clock.now().replace(minute=0), []
    for minutes in range(0, 68, 4):
        monkeypatch.setattr(clock, "now", lambda minutes=minutes: start + timedelta(minutes=minutes))
        counts.append(actions.record_submission(network="shelter"))
    assert counts == [*range(1, 16), 1, 2]


def test_the_mistakes_of_others_on_one_address_do_not_block_signing_in(db: None, client: Client) -> None:
    user = accounts.stranger()
    user.set_password("a long passphrase")
    user.save()
    for number in range(31):
        client.post("/account/login/", {"login": f"agent{number}@mairie.example", "password": "wrong"})
    assert client.post("/account/login/", {"login": user.email, "password": "a long passphrase"}).status_code == 302


def test_ipv4_visitors_of_a_dual_stack_server_have_their_own_limits() -> None:
    assert rules.hash_network("::ffff:192.0.2.1") == rules.hash_network("192.0.2.1")
    assert rules.hash_network("::ffff:192.0.2.1") != rules.hash_network("::ffff:192.0.2.2")


def test_a_request_for_help_with_a_damaged_key_is_accepted_under_a_new_one() -> None:
    form = HelpRequestForm({"stamp": stamp(10), "key": "damaged"}, visitor=rules.Visitor("", 0))
    assert form.is_valid()
    assert isinstance(form.cleaned_data["key"], UUID)
