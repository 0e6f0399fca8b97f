"""`boucle link`: signing in while email is unavailable."""

import io
from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from django.core import signing
from django.core.management import CommandError, call_command
from django.test import Client

from boucle.foundation.accounts import rules
from boucle.foundation.territories.models import Territory
from tests.factories import accounts

ADDRESS = "premiere@limoges.example"


def printed(email: str = ADDRESS) -> str:
    output = io.StringIO()
    call_command("link", email, stdout=output)
    return urlsplit(output.getvalue().strip()).path


def test_a_link_signs_in_once_with_a_password_for_the_next_time(bron: Territory) -> None:
    user = accounts.coordinator(bron, email=ADDRESS)
    link, client = printed(), Client()
    assert client.get(link).status_code == 200 and client.get(link).status_code == 200  # a GET does not consume it
    assert client.post(link, {"name": "Awa", "password": "court"}).status_code == 422
    answer = client.post(link, {"name": "Awa", "password": "une soupe bien chaude"})
    assert answer.status_code == 302 and client.get("/account/").status_code == 200
    user.refresh_from_db()
    assert (user.name, user.check_password("une soupe bien chaude")) == ("Awa", True)
    assert Client().post(link, {"name": "Quelqu’un"}).status_code == 410


def test_expired_truncated_and_unknown_user_links_are_rejected(
    bron: Territory, monkeypatch: pytest.MonkeyPatch
) -> None:
    accounts.coordinator(bron, email=ADDRESS)
    link = printed()
    assert Client().get(link[:-4] + "/").status_code == 410
    assert Client().get("/account/link/1/").status_code == 410
    late = signing.time.time() + timedelta(days=1, minutes=1).total_seconds()
    monkeypatch.setattr(signing.time, "time", lambda: late)
    assert Client().get(link).status_code == 410
    with pytest.raises(CommandError, match="Aucun compte n’utilise"):
        printed("inconnue@limoges.example")


def test_a_link_is_invalidated_by_the_next_sign_in(bron: Territory) -> None:
    user = accounts.coordinator(bron, email=ADDRESS)
    secret = rules.build_sign_in_secret(user)
    assert rules.find_link_user(secret) == user
    Client().force_login(user)
    assert rules.find_link_user(secret) is None
