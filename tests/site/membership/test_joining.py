"""A group invites a commune, which joins."""

import re
from datetime import timedelta
from smtplib import SMTPException
from unittest import mock

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.before.town.models import Finding
from boucle.foundation.accounts import queries, rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.core import clock
from boucle.foundation.server.management.commands import start
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets.readers import directories
from boucle.site.setup.datasets.readers.communes import Communes
from tests.factories import accounts, groups, territories

EMAIL = "mairie@bron.example"


@pytest.fixture
def lead(db, client) -> User:
    user = accounts.coordinator(territories.metropole())
    client.force_login(user)
    return user


@pytest.fixture
def bron(lead) -> Territory:
    return Territory.objects.get(code="69029")


@pytest.fixture
def invite(client, bron, django_capture_on_commit_callbacks):
    def post(email=EMAIL):
        with django_capture_on_commit_callbacks(execute=True):
            client.post(reverse("site:invite_commune", args=[bron.slug]), {"email": email})
        return client.get(reverse("site:invite_commune", args=[bron.slug]))

    return post


def find_link(text: str) -> str:
    return re.findall(r"/account/invitation/[\w.-]+/", text)[0]


def accept(link: str):
    return Client().post(link, {"name": "Secrétariat", "password": accounts.PASSWORD}, follow=True)


def test_one_invitation_gives_a_commune_its_coordinator_and_the_group_only_figures(invite, bron, lead):
    invite()
    [email] = mail.outbox
    assert "Bron est invitée à rejoindre le site" in email.subject
    assert "Bron rejoint le site" in Client().get(find_link(str(email.body))).text
    assert accept(find_link(str(email.body))).request["PATH_INFO"] == reverse("moderation:queue")
    secretary = User.objects.get(email=EMAIL)
    assert all(rules.can(secretary, right, territory_id=bron.pk, theme_id=None) for right in Right)
    assert Territory.objects.get(pk=bron.pk).group_access == GroupAccess.FIGURES


@pytest.mark.parametrize(
    ("before", "after"),
    [(GroupAccess.NONE, GroupAccess.FIGURES), (GroupAccess.FIGURES,) * 2, (GroupAccess.NAMES,) * 2],
)
def test_a_commune_without_a_coordinator_is_invited_again_whatever_it_granted(invite, bron, before, after):
    groups.village(bron.code, before).lead.scopes.all().delete()
    invite()
    accept(find_link(str(mail.outbox[0].body)))
    assert queries.has_own_coordinator(bron.pk)
    assert Territory.objects.get(pk=bron.pk).group_access == after


def test_a_commune_that_has_a_coordinator_is_never_invited(invite, bron):
    groups.village(bron.code, GroupAccess.ACT)
    assert "son propre coordinateur" in invite().text
    assert not Invitation.objects.exists()


def test_a_neighbour_cannot_invite(client, bron):
    client.force_login(groups.village("69116").lead)
    assert client.post(reverse("site:invite_commune", args=[bron.slug]), {"email": EMAIL}).status_code == 403


def test_a_new_invitation_voids_a_mistyped_or_expired_one(invite, client, bron):
    invite("marie@bron.example")
    Invitation.objects.update(expires_at=clock.now() - timedelta(days=1))
    assert "a expiré" in client.get(reverse("site:invite_commune", args=[bron.slug])).text
    invite()
    assert [each.email for each in Invitation.objects.all()] == [EMAIL]


def test_the_link_is_shown_when_the_email_cannot_leave(invite, bron):
    with mock.patch("boucle.foundation.accounts.actions.send_mail", side_effect=SMTPException):
        page = invite()
    accept(find_link(page.text))
    assert queries.has_own_coordinator(bron.pk)


def test_the_address_comes_from_the_national_directory(client, bron):
    row = {
        "nom": "Mairie - Bron",
        "pivot": [{"type_service_local": "mairie", "code_insee_commune": [bron.code]}],
        "telephone": [{"valeur": "04 65 71 00 00"}],
        "adresse courriel": f"{EMAIL};autre@bron.example",
    }
    [(town, found)] = directories.iter_services([row], Communes([bron]))
    Finding.objects.create(town=town, dataset="services", key=found.key, kind=found.kind, facts=found.facts)
    assert f'value="{EMAIL}"' in client.get(reverse("site:invite_commune", args=[bron.slug])).text


def test_the_secretary_is_shown_what_to_do_next_and_needs_no_administrator(client, bron):
    Finding.objects.create(town=bron, dataset="schools", key="1", kind="school", facts={"name": "École du Centre"})
    client.force_login(groups.village(bron.code).lead)
    urls = [step.url for step in client.get(reverse("moderation:queue")).context["first_steps"]]
    assert [client.get(url, follow=True).status_code for url in urls] == [200] * 4
    mayor = {"email": "maire@bron.example", "territory": bron.code, "post": "coordinator", "rights": ["see", "decide"]}
    client.post(reverse("accounts:invite"), mayor)
    assert Invitation.objects.get().territory == bron
    assert len(client.get(reverse("moderation:queue")).context["first_steps"]) == 3


def test_start_takes_the_exact_name_of_a_group(lead):
    group = territories.metropole()
    assert start.Command().resolve_territory(group.name) == group
