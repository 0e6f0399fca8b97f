"""A second factor can be required without stopping a call-out, and reset when a phone is lost."""

from io import StringIO

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.core import mail
from django.core.management import call_command
from django.urls import reverse

from boucle.foundation.accounts import actions
from boucle.foundation.accounts.models import FactorReset, User
from boucle.foundation.messages.jobs import send_all_due
from tests.factories import accounts, groups, situations
from tests.factories.lesson_pages import client_for
from tests.foundation.server.endings_helpers import undo_and_replay
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db


def protect(user):
    TOTP.activate(user, generate_totp_secret())
    return user


@pytest.fixture
def hosting():
    return groups.hosting()


@pytest.fixture
def required(settings):
    settings.BOUCLE = settings.BOUCLE | {"REQUIRE_SECOND_FACTOR": True}


def test_a_coordinator_resets_a_members_factor_with_a_trace_and_they_are_told(hosting):
    member = protect(accounts.referent(hosting.bron.place))
    client, lost_phone = client_for(hosting.bron.lead), client_for(member)
    assert read_main(client.get(reverse("accounts:people"))).text.count("Oui") == 1
    scope = reverse("accounts:scope", args=[member.scopes.get().pk])
    page = read_main(client.get(scope)).get("link", "Réinitialiser le second facteur")["href"]
    assert submit(client, page, page).status_code == 302
    send_all_due()
    assert not Authenticator.objects.exists() and lost_phone.get("/account/").status_code == 302
    assert "réinitialisé par Mairie de Bron" in client.get(scope).text
    assert [(each.to, "Mairie de Bron" in each.body) for each in mail.outbox] == [([member.email], True)]


def test_a_coordinator_cannot_reset_an_account_that_reaches_further(hosting):
    place = hosting.bron.place
    shared = accounts.referent(place)
    shared.scopes.create(territory=hosting.limonest.place)
    administrator = accounts.referent(place)
    User.objects.filter(pk=administrator.pk).update(is_staff=True)
    client = client_for(hosting.bron.lead)
    for user in (shared, administrator, hosting.limonest.lead, hosting.group.lead, hosting.bron.lead):
        assert client.post(reverse("accounts:reset_factor", args=[protect(user).pk])).status_code == 403
    assert Authenticator.objects.count() == 5


def test_the_command_resets_the_last_administrator():
    user = protect(User.objects.create_superuser("ana@example.org", "a long password"))
    hint, link = StringIO(), StringIO()
    call_command("link", user.email, stdout=StringIO(), stderr=hint)
    assert "--reset-second-factor" in hint.getvalue() and Authenticator.objects.exists()
    call_command("link", user.email, "--reset-second-factor", stdout=link)
    path = link.getvalue().strip().partition("/account/")[2]
    client = client_for(accounts.stranger())
    client.logout()
    submit(client, f"/account/{path}", name="Ana")
    assert client.get("/account/").context["user"] == user and FactorReset.objects.get().by is None


def test_a_reset_outlives_a_restore(hosting):
    member = protect(accounts.referent(hosting.bron.place))
    lost_phone = client_for(member)
    undo_and_replay(lambda: actions.reset_second_factor(user=member, by=hosting.bron.lead))
    assert not Authenticator.objects.exists() and lost_phone.get("/account/").status_code == 302


def test_an_administrator_requires_it_from_the_settings():
    client = client_for(User.objects.create_superuser("ana@example.org", "a long password"))
    submit(client, reverse("site:settings", args=["security"]), require_second_factor=True)
    assert "Protégez votre compte" in client.get(reverse("site:setup")).text
    assert client.get(reverse("mfa_index")).status_code == 200


@pytest.mark.usefixtures("required")
def test_a_member_without_one_can_still_open_a_crisis_and_is_then_asked_nothing(hosting):
    client, home = client_for(hosting.bron.lead), reverse("moderation:queue")
    stopped = read_main(client.get(home))
    assert client.get(stopped.get("link", "Ouvrir une crise : Bron")["href"]).status_code == 200
    assert client_for(protect(hosting.collonges.lead)).get(home).status_code == 200
    situations.situation(hosting.bron.place, by=hosting.bron.lead)
    statuses = [client_for(town.lead).get(home).status_code for town in (hosting.bron, hosting.group, hosting.limonest)]
    assert statuses == [200, 200, 403]
